import {
  type ClientConfiguration,
  Errors,
  errorInfo,
  getOrCreate,
  type Instant,
  instantAfter,
  type Machine,
  MoldauError,
  type Offset,
  partitionName,
  type Random,
} from '@moldau/core';
import type { messages } from '@moldau/rpc';
import { BrokerConnections } from '../cluster/broker-connections.ts';
import { clientName } from '../cluster/client-name.ts';
import { EMPTY_VIEW, unusableTopic } from '../cluster/cluster-view.ts';
import { isStaleMetadataError } from '../cluster/is-stale-metadata-error.ts';
import { LeaderSearch } from '../cluster/leader-search.ts';
import type { ConsumerRecord } from '../record.ts';
import { permissionHint } from '../required-permission.ts';
import { Assignment, type AssignmentOptions } from './assignment.ts';
import type { AssignedPartition, ConsumerEffect, ConsumerInput, Intake } from './consumer-contract.ts';
import { FETCHES_MAX, FetchLink } from './fetch-link.ts';
import { type FetchSize, FetchSizes } from './fetch-sizes.ts';
import { MemoryBudget } from './memory-budget.ts';
import type { PartitionReader } from './partition-reader.ts';
import { detachRecords } from './record-memory.ts';

type PartitionResponse = messages.client.PartitionRecords;

/** After this much silence beyond `fetch.max.wait.ms`, the consumer refreshes its metadata. */
const SILENCE_MS = 1000;
const NOT_LEADER_BACKOFF_MS = 20;
/** How long a preferred read replica is used before the consumer checks with the leader again (KIP-392). */
const PREFERRED_REPLICA_TTL_MS = 5 * 60_000;
/** How long a partition keeps its buffer while its records wait for slow work, although others lack the memory. */
const BLOCKED_MS = 1000;
/** How long it keeps a decoded batch. That limits the repeated decoding to ten times the decoded share per second. */
const DECODED_TURN_MS = 100;

/** The consumer's state machine, which does no I/O. It fetches from the leaders into buffers that share a budget. */
export class ConsumerMachine implements Machine<ConsumerInput, ConsumerEffect> {
  readonly assignment: Assignment;
  readonly budget: MemoryBudget;
  intake: Intake | undefined;
  readonly #configuration: ClientConfiguration;
  readonly #links: BrokerConnections<FetchLink>;
  readonly #search: LeaderSearch;
  readonly #sizes: FetchSizes;
  /** The last poll found no records. */
  #isStarved = false;
  #view = EMPTY_VIEW;
  #viewedAt = 0 as Instant;
  #correlation = 0;
  /** Numbers the offset lookups of all readers, because a lookup can outlast the assignment of its partition. */
  #lookups = 0;
  #effects: ConsumerEffect[] = [];
  #deadline: Instant | undefined;
  #now = 0 as Instant;

  constructor(configuration: ClientConfiguration, options: AssignmentOptions, random: Pick<Random, 'next'>) {
    this.#configuration = configuration;
    this.budget = new MemoryBudget(configuration['fetch.buffer.bytes']);
    this.assignment = new Assignment(options, configuration['auto.offset.reset'], this.budget);
    this.#search = new LeaderSearch(configuration['retry.backoff.max.ms']);
    this.#links = new BrokerConnections({
      configuration,
      random,
      make: (connected) => new FetchLink(connected),
      emit: (effect) => this.#effects.push(effect),
      lost: ({ requests }) => {
        for (const [correlation, { readers }] of requests) for (const reader of readers) reader.endFetch(correlation);
      },
      isAwaited: (link) => link.isAwaited,
      wakeAt: (at) => this.#wakeAt(at),
    });
    this.#sizes = new FetchSizes(configuration, this.budget, this.#links);
  }

  /**
   * Returns up to `maxRecords` buffered records, and at most `roomOf(partition)` from each partition. For speed it does
   * not go through `handle`, so the caller must pass a `taken` input afterward to trigger new fetches.
   */
  take(maxRecords: number, roomOf?: (partition: PartitionReader) => number): ConsumerRecord[] {
    const records: ConsumerRecord[] = [];
    const allowance = { bytes: 0 };
    let bytesLeft = Math.min(this.budget.limits.poll, this.intake?.totalBytes?.() ?? Number.POSITIVE_INFINITY);
    const visit = (reader: PartitionReader) => {
      const bytes = Math.min(this.intake?.bytesOf(reader) ?? bytesLeft, bytesLeft);
      reader.isDeclined = bytes <= 0;
      allowance.bytes = bytes;
      const { length } = records;
      let room = 0;
      try {
        if (reader.isWanted) room = roomOf?.(reader) ?? maxRecords;
        if (room > 0) reader.take(Math.min(maxRecords, records.length + room), records, allowance);
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        this.#fail(reader, error);
      }
      if (room <= 0) this.budget.stopWaiting(reader.buffer);
      // The partition may now lose its decoded batch, which a slow handler's record must not keep alive.
      if (
        records.length > length &&
        allowance.bytes <= 0 &&
        this.intake?.hasSlowWork &&
        this.budget.decoding !== 'idle'
      )
        detachRecords(records.slice(length));
      bytesLeft -= bytes - allowance.bytes;
      return records.length < maxRecords && (bytesLeft > 0 || records.length === 0);
    };
    // A partition's turn to decode may come after it was visited.
    do this.assignment.visitRoundRobin(visit);
    while (records.length === 0 && this.budget.decoding === 'next');
    this.#isStarved = records.length === 0;
    return records;
  }

  /** The partitions that may have more records, but whose leader is missing or silent. */
  unserved(now: Instant): PartitionReader[] {
    const isSilent = (reader: PartitionReader) => reader.silentMs(now) > this.#silenceMs;
    return [...this.assignment].filter((reader) => !reader.isPaused && reader.buffer.isEmpty && isSilent(reader));
  }

  handle(input: ConsumerInput, now: Instant): void {
    this.#now = now;
    this.#deadline = undefined;
    this.#apply(input);
    this.#drain();
  }

  takeEffects(): ConsumerEffect[] {
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }

  nextDeadline(): Instant | undefined {
    return this.#deadline;
  }

  #apply(input: ConsumerInput): void {
    switch (input.type) {
      case 'metadata':
        this.#view = input.view;
        this.#viewedAt = this.#now;
        return this.#update();
      case 'seek':
        return this.assignment.getOrCreate(input)?.seek(input.to);
      case 'pause':
      case 'resume':
        this.assignment.setPaused(input.partitions, input.type === 'pause');
        this.#effects.push({ type: 'records' });
        return;
      case 'rebalanced':
        return this.assignment.pauses.rebalanced(input.partitions);
      case 'assign':
        return this.#assign(input.partitions);
      case 'unassign':
        return this.assignment.remove(input.partitions);
      case 'give':
      case 'withhold':
        for (const reader of this.assignment.select(input.partitions)) {
          reader.isWithheld = input.type === 'withhold';
          if (!reader.isWithheld && reader.isStuck && reader.position === undefined) this.#failWithoutStart(reader);
        }
        this.#effects.push({ type: 'records' });
        return;
      case 'located':
      case 'not-located': {
        const reader = this.assignment.get(input);
        if (reader === undefined || reader.lookup !== input.seek) return;
        if (input.type === 'not-located') this.#notLocated(reader, input.error);
        else if (this.#isOtherTopic(input)) this.#locateAgain(reader);
        else if (input.offset < 0) reader.seek('end');
        else reader.located(input.offset as Offset);
        return;
      }
      case 'response':
      case 'backpressure':
      case 'drained':
      case 'closed': {
        const link = this.#links.get(input.connection);
        if (link === undefined) return;
        if (input.type === 'response') this.#onResponse(link, input.message);
        else if (input.type === 'closed') this.#links.ended(link, input.end.kind !== 'ok', this.#now);
        else link.isBackpressured = input.type === 'backpressure';
      }
    }
  }

  /**
   * Adds partitions, and refreshes the metadata. The cached leader may be older than the one that the previous owner
   * read from, so fetching waits for a leader epoch at least as high as the committed one. The first fetch
   * carries that epoch, so that the leader reports a truncation below the committed offset (KIP-320).
   */
  #assign(partitions: readonly AssignedPartition[]): void {
    const until = instantAfter(this.#now, this.#configuration['request.timeout.ms']);
    for (const { from, committedEpoch: epoch, checksEpoch, ...partition } of partitions) {
      this.assignment.add(partition, from);
      this.assignment.get(partition)!.awaitedLeader = { epoch, until };
      if (checksEpoch) this.assignment.get(partition)!.startsAtCommit(epoch);
    }
    this.#update();
    if (partitions.length > 0) this.#effects.push({ type: 'refresh-metadata', topics: this.assignment.topics });
  }

  #update(): void {
    for (const topic of this.assignment.update(this.#view, this.#viewedAt)) {
      this.#effects.push({ type: 'failed', error: unusableTopic(this.#view, topic, 'READ') });
    }
  }

  /** Fetches all partitions that have buffer space, and computes the next deadline. */
  #drain(): void {
    let needsMetadata = this.#links.checkSilence(this.#silenceMs, this.#now) || this.assignment.lacksTopics;
    const fetchable = new Map<FetchLink, PartitionReader[]>();
    const { room } = this.#sizes;
    const partitionBytes = this.#sizes.partitionBytes(this.assignment.size);
    for (const reader of this.assignment) {
      reader.endWaitForMemory(this.#now);
      if (reader.pendingReset !== undefined) this.#locate(reader);
      this.#checkPreferredReplica(reader);
      needsMetadata ||= reader.needsLeader;
      if (!reader.isFetchable(partitionBytes)) continue;
      if (reader.backoffUntil > this.#now) {
        this.#wakeAt(reader.backoffUntil);
        continue;
      }
      if (this.#view.topics.get(reader.topic)?.partitions[reader.partition] === undefined || reader.awaitsTopicId) {
        needsMetadata = true; // A fetch needs the topic id, and the topic is deleted or not known yet.
        continue;
      }
      if (reader.hasStaleLeader(this.#now)) {
        needsMetadata = true;
        continue;
      }
      const { node } = reader.preferredReplica ?? { node: reader.leader };
      const link = this.#links.to(node, this.#view.brokers.get(node), this.#now);
      if (link === undefined) needsMetadata = true;
      else if (link.throttledUntil > this.#now) this.#wakeAt(link.throttledUntil);
      else if (room === 'full' || (room === 'tight' && reader.isSetAside)) reader.awaitMemory(this.#now);
      else getOrCreate(fetchable, link, () => []).push(reader);
    }
    this.#fetchInTurn(fetchable, partitionBytes);
    if (this.#isStarved) this.#evictBlocked();
    // An eviction, a seek or a revocation may have freed the memory for which a poll waits.
    if (this.#isStarved && this.budget.decoding === 'next') this.#effects.push({ type: 'records' });
    if (!needsMetadata) return this.#search.found();
    const { topics } = this.assignment;
    if (this.#search.isDue(this.#now)) this.#effects.push({ type: 'refresh-metadata', topics });
    this.#wakeAt(this.#search.nextAt);
  }

  #fetchInTurn(fetchable: ReadonlyMap<FetchLink, PartitionReader[]>, partitionBytes: number): void {
    for (const [link, readers] of [...fetchable].sort(([one], [other]) => one.lastFetch - other.lastFetch)) {
      if (link.isBackpressured || link.requests.size >= FETCHES_MAX) continue;
      if (this.#sizes.room === 'full') for (const reader of readers) reader.awaitMemory(this.#now);
      else {
        const size = this.#sizes.next(link, readers, partitionBytes);
        if (size !== undefined) this.#fetch(link, readers, partitionBytes, size);
      }
    }
  }

  /** Frees memory of paused, slow and stuck partitions, until the others have the memory to continue. */
  #evictBlocked(): void {
    if (this.#sizes.room !== 'full' && this.budget.decoding !== 'blocked') return;
    const readers = [...this.assignment];
    const awaitsFetch = readers.some((reader) => reader.isWanted && reader.awaitsMemory);
    const isIdle = this.intake?.isIdle() ?? true;
    const isDue = (since: Instant, graceMs: number): boolean => {
      const dueAt = isIdle ? instantAfter(since, graceMs) : instantAfter(this.#now, BLOCKED_MS);
      // After an eviction that is at once, so that the others are fetched.
      this.#wakeAt(Math.max(dueAt, this.#now) as Instant);
      return dueAt <= this.#now;
    };
    for (const reader of readers) {
      const { buffer } = reader;
      if (reader.isWanted || buffer.isEmpty) continue;
      const hasGrace = this.intake?.hasSlowWork === true && !reader.isPaused;
      if (awaitsFetch && this.#sizes.room === 'full') {
        reader.blockedSince ??= this.#now;
        if (isDue(reader.blockedSince, hasGrace ? BLOCKED_MS : 0)) reader.evict();
      }
      if (this.budget.decoding === 'blocked' && buffer.hasDecoded) {
        buffer.blocksSince ??= this.#now;
        if (isDue(buffer.blocksSince, hasGrace ? DECODED_TURN_MS : 0)) buffer.dropDecoded();
      }
    }
  }

  /** Returns to the leader when the preferred read replica has expired, is silent, or has left the cluster. */
  #checkPreferredReplica(reader: PartitionReader): void {
    const { preferredReplica } = reader;
    if (preferredReplica === undefined) return;
    const isSilent = reader.silentMs(this.#now) > this.#silenceMs;
    if (isSilent || !this.#view.brokers.has(preferredReplica.node)) this.#fallBackToLeader(reader);
    else if (this.#now >= preferredReplica.until) reader.clearPreferredReplica();
  }

  #fallBackToLeader(reader: PartitionReader): void {
    reader.leaderOnlyUntil = instantAfter(this.#now, PREFERRED_REPLICA_TTL_MS);
    reader.clearPreferredReplica();
  }

  get #silenceMs(): number {
    return this.#configuration['fetch.max.wait.ms'] + SILENCE_MS;
  }

  #locate(reader: PartitionReader): void {
    if (reader.isLocating || reader.isStuck) return;
    if (reader.locateAt > this.#now) return this.#wakeAt(reader.locateAt);
    reader.isLocating = true;
    reader.lookup = ++this.#lookups;
    const { topic, partition, lookup: seek, pendingReset } = reader;
    this.#effects.push({ type: 'locate', topic, partition, seek, at: pendingReset! });
  }

  /**
   * Whether an offset may belong to another topic than the one that the consumer fetches. A lookup goes by name, and a
   * broker with stale metadata may still have a deleted topic of that name.
   */
  #isOtherTopic({ topic, topicId }: { readonly topic: string; readonly topicId: Buffer }): boolean {
    return topicId.length > 0 && this.#view.topics.get(topic)?.id.equals(topicId) !== true;
  }

  /** Also refreshes the metadata, because it may be the consumer's that is stale. */
  #locateAgain(reader: PartitionReader): void {
    reader.isLocating = false;
    reader.locateAt = instantAfter(this.#now, this.#configuration['retry.backoff.ms']);
    this.#effects.push({ type: 'refresh-metadata', topics: this.assignment.topics });
  }

  #notLocated(reader: PartitionReader, error: MoldauError): void {
    // UNKNOWN_TOPIC_OR_PARTITION may come from a broker with stale metadata. So the lookup is retried while the
    // consumer's own metadata, which is never replaced by an older version, still has the partition.
    const isKnown = this.#view.topics.get(reader.topic)?.partitions[reader.partition] !== undefined;
    const mayExist = isKnown || this.assignment.awaits(reader.topic);
    if (error.error !== 'UNKNOWN_TOPIC_OR_PARTITION' || !mayExist) return this.#fail(reader, error);
    reader.isLocating = false;
    if (isKnown) this.#effects.push({ type: 'refresh-metadata', topics: this.assignment.topics });
  }

  #fetch(link: FetchLink, readers: PartitionReader[], partitionBytes: number, size: FetchSize): void {
    const configuration = this.#configuration;
    const correlation = ++this.#correlation;
    link.lastFetch = correlation;
    readers.sort((one, other) => one.lastFilled - other.lastFilled);
    const partitions = readers.map((reader) => {
      reader.startFetch(correlation);
      return {
        topicId: this.#view.topics.get(reader.topic)!.id,
        partition: reader.partition,
        leaderEpoch: reader.leaderEpoch,
        fetchOffset: reader.fetchOffset,
        lastFetchedEpoch: reader.lastEpoch,
        maxBytes: partitionBytes,
      };
    });
    const { maxBytes, reservedBytes } = size;
    link.requests.set(correlation, { readers, keys: partitions.map(keyOf), sentAt: this.#now, reservedBytes });
    this.#wakeAt(instantAfter(this.#now, this.#silenceMs));
    const message = {
      correlation,
      maxWaitMs: configuration['fetch.max.wait.ms'],
      minBytes: configuration['fetch.min.bytes'],
      maxBytes,
      readCommitted: configuration['isolation.level'] === 'read_committed',
      rack: readers.some(({ leaderOnlyUntil }) => leaderOnlyUntil > this.#now) ? '' : configuration['client.rack'],
      partitions,
      client: clientName(configuration),
    };
    this.#effects.push({ type: 'send', connection: link.connection, message });
  }

  #onResponse(link: FetchLink, { correlation, partitions, throttle }: messages.client.FetchResponse): void {
    if (throttle !== undefined) link.throttledUntil = instantAfter(this.#now, throttle.waitMs);
    const request = link.requests.get(correlation);
    if (request === undefined) return;
    link.requests.delete(correlation);
    this.#links.markHealthy(link);
    const responses = new Map(partitions.map((response) => [keyOf(response), response]));
    let hasRecords = false;
    for (const [index, reader] of request.readers.entries()) {
      const response = responses.get(request.keys[index]!);
      if (!reader.endFetch(correlation) || this.assignment.get(reader) !== reader) continue;
      // A broker leaves out the partitions of a client that has exceeded its quota. That is no outage.
      if (response === undefined && throttle !== undefined) reader.servedAt = link.throttledUntil;
      if (response === undefined) continue;
      const servedAt = Math.max(this.#now, link.throttledUntil) as Instant;
      if (response.error === Errors.NONE)
        reader.served(servedAt, this.#endOf(response), response.highWatermark as Offset, request.sentAt);
      if (response.error !== Errors.NONE && reader.preferredReplica !== undefined) this.#fallBackToLeader(reader);
      else if (response.error !== Errors.NONE) this.#onPartitionError(reader, response);
      else if (response.preferredReadReplica >= 0)
        reader.preferredReplica = {
          node: response.preferredReadReplica,
          until: instantAfter(this.#now, PREFERRED_REPLICA_TTL_MS),
        };
      else if (response.divergingEndOffset >= 0) this.#onTruncation(reader, response);
      else {
        reader.noteCompaction(response.compaction);
        if (!reader.receive(response.records, response.aborted, this.#noteBatch)) continue;
        reader.lastFilled = correlation;
        hasRecords = true;
      }
    }
    if (hasRecords) this.#effects.push({ type: 'records' });
  }

  readonly #noteBatch = (bytes: number) => this.#sizes.noteBatch(bytes);

  /** The end of the readable log: the last stable offset with `read_committed`, and otherwise the high watermark. */
  #endOf({ highWatermark, lastStableOffset }: PartitionResponse): Offset {
    const isStable = this.#configuration['isolation.level'] === 'read_committed' && lastStableOffset >= 0;
    return (isStable ? lastStableOffset : highWatermark) as Offset;
  }

  #onPartitionError(reader: PartitionReader, { error, leader, leaderEpoch }: PartitionResponse): void {
    const { name, retriable } = errorInfo(error);
    reader.failures++;
    if (isStaleMetadataError(error)) {
      reader.needsLeader = true;
      this.#backOff(reader, NOT_LEADER_BACKOFF_MS * reader.failures);
      if (leader >= 0) reader.setLeader(leader, leaderEpoch);
    } else if (error === Errors.OFFSET_OUT_OF_RANGE && reader.buffer.isEmpty) this.#onOutOfRange(reader);
    else if (error === Errors.CORRUPT_MESSAGE) this.#onCorruptRecord(reader);
    else if (retriable || error === Errors.OFFSET_OUT_OF_RANGE)
      this.#backOff(reader, this.#configuration['retry.backoff.ms'] * reader.failures);
    else
      this.#fail(
        reader,
        new MoldauError(
          name,
          partitionName(reader),
          permissionHint(error, ['READ', 'topic', reader.topic], this.#view),
        ),
      );
  }

  /** A broker responds with CORRUPT_MESSAGE only when it has no valid copy to turn to, so a retry cannot help. */
  #onCorruptRecord(reader: PartitionReader): void {
    const what = `offset ${reader.fetchOffset} of ${partitionName(reader)} is corrupt on its only replica or in the object store`;
    const hint = `if the topic is tiered, moldau storage check ${reader.topic} --full names the object to restore from a backup; otherwise seek to a later offset to skip it`;
    this.#fail(reader, new MoldauError('CORRUPT_MESSAGE', what, { hint }));
  }

  #onOutOfRange(reader: PartitionReader): void {
    reader.outOfRange();
    const policy = this.#configuration['auto.offset.reset'];
    if (policy !== 'none') return reader.seek(this.assignment.resetTo);
    const what = `offset ${reader.fetchOffset} of ${reader.topic}-${reader.partition}`;
    this.#fail(reader, new MoldauError('OFFSET_OUT_OF_RANGE', what, { hint: 'call seek(), or set auto.offset.reset' }));
  }

  #failWithoutStart(reader: PartitionReader): void {
    const what = `${reader.topic}-${reader.partition}: group ${this.#configuration['group.id']} has no committed offset, so the consumer does not know where to start`;
    this.#fail(
      reader,
      new MoldauError('OFFSET_OUT_OF_RANGE', what, {
        hint: 'call seek(), pass the `from` option, or set auto.offset.reset to earliest or latest',
        isLocal: true,
      }),
    );
  }

  /**
   * Handles a log truncation: after an unclean election, the new leader lacks records that were already fetched
   * (KIP-320).
   */
  #onTruncation(reader: PartitionReader, response: PartitionResponse): void {
    const { divergingEndOffset, divergingEpoch: epoch, logStartOffset, compaction } = response;
    const { position = 0 } = reader;
    const lost = position > divergingEndOffset && this.#configuration['auto.offset.reset'] === 'none';
    reader.truncated({ epoch, endOffset: divergingEndOffset, logStartOffset, gapsBelow: compaction?.gapsBelow });
    if (!lost) return;
    const what = `${reader.topic}-${reader.partition} was truncated to offset ${divergingEndOffset}, below the position ${position}`;
    this.#fail(reader, new MoldauError('OFFSET_OUT_OF_RANGE', what, { hint: 'call seek(), or set auto.offset.reset' }));
  }

  #fail(reader: PartitionReader, error: MoldauError): void {
    reader.isStuck = true;
    this.#effects.push({ type: 'failed', error, partition: reader });
  }

  #backOff(reader: PartitionReader, ms: number): void {
    reader.backoffUntil = instantAfter(this.#now, Math.min(ms, this.#configuration['retry.backoff.max.ms']));
  }

  #wakeAt(at: Instant): void {
    if (this.#deadline === undefined || at < this.#deadline) this.#deadline = at;
  }
}

function keyOf({ topicId, partition }: { readonly topicId: Buffer; readonly partition: number }): string {
  return `${topicId.toString('latin1')}${partition}`;
}
