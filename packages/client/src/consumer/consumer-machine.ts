import {
  type ClientConfiguration,
  Errors,
  errorInfo,
  type Instant,
  type Machine,
  MoldauError,
  type Offset,
} from '@moldau/core';
import type { messages } from '@moldau/rpc';
import { BrokerConnections } from '../cluster/broker-connections.ts';
import { clientName } from '../cluster/client-name.ts';
import { NOTHING_KNOWN, unusableTopic } from '../cluster/cluster-view.ts';
import { isStaleMetadataError } from '../cluster/is-stale-metadata-error.ts';
import { LeaderSearch } from '../cluster/leader-search.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { permissionHint } from '../required-permission.ts';
import { Assignment, type AssignmentOptions } from './assignment.ts';
import type { AssignedPartition, ConsumerEffect, ConsumerInput } from './consumer-contract.ts';
import { FetchLink } from './fetch-link.ts';
import type { PartitionReader } from './partition-reader.ts';

type Answer = messages.client.PartitionRecords;

/** Long polls on one stream at once. They merge again when they end; a partition that finds none free waits for one. */
const POLLS_MAX = 8;
/** A leader silent for so long after the wait that was allowed to it may be none any more. */
const SILENCE_MS = 1000;
const SEEK_PAUSE_MS = 20;
/** Then the leader is asked again where to read from: replicas come and go. */
const NEARBY_MS = 5 * 60_000;

/** A consumer without its streams: keeps a bounded number of fetched bytes for each partition and follows the leaders. */
export class ConsumerMachine implements Machine<ConsumerInput, ConsumerEffect> {
  readonly assignment: Assignment;
  readonly #configuration: ClientConfiguration;
  readonly #links: BrokerConnections<FetchLink>;
  readonly #search: LeaderSearch;
  #view = NOTHING_KNOWN;
  #viewedAt = 0 as Instant;
  #correlation = 0;
  #effects: ConsumerEffect[] = [];
  #deadline: Instant | undefined;
  #now = 0 as Instant;

  constructor(configuration: ClientConfiguration, options: AssignmentOptions) {
    this.#configuration = configuration;
    this.assignment = new Assignment(options, configuration['auto.offset.reset']);
    this.#search = new LeaderSearch(configuration['retry.backoff.max.ms']);
    this.#links = new BrokerConnections({
      configuration,
      make: (connected) => new FetchLink(connected),
      connect: (connection, address) => this.#effects.push({ type: 'connect', connection, address }),
      disconnect: (connection) => this.#effects.push({ type: 'disconnect', connection }),
      lost: ({ requests }) => {
        for (const [correlation, { readers }] of requests) for (const reader of readers) reader.answered(correlation);
      },
      isAwaited: (link) => link.isAwaited,
      wakeAt: (at) => this.#wakeAt(at),
    });
  }

  /** The hot path beside `handle`: give a `taken` next. At most `full`, and of each partition at most `roomOf` it. */
  take(full: number, roomOf?: (partition: TopicPartition) => number): ConsumerRecord[] {
    const records: ConsumerRecord[] = [];
    this.assignment.inTurn((reader) => {
      try {
        const room = roomOf?.(reader) ?? full;
        if (room > 0) reader.take(Math.min(full, records.length + room), records);
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        this.#fail(reader, error);
      }
      return records.length < full;
    });
    return records;
  }

  /** Partitions of which nobody can say whether there are more records: their leader is gone, or silent. */
  unserved(now: Instant): PartitionReader[] {
    const isSilent = ({ servedAt }: PartitionReader) => now - servedAt > this.#silenceMs;
    return [...this.assignment].filter((reader) => !reader.isPaused && reader.buffer.isEmpty && isSilent(reader));
  }

  handle(input: ConsumerInput, now: Instant): void {
    this.#now = now;
    this.#deadline = undefined;
    this.#take(input);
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

  #take(input: ConsumerInput): void {
    switch (input.type) {
      case 'metadata':
        this.#view = input.view;
        this.#viewedAt = this.#now;
        return this.#update();
      case 'seek':
        return this.assignment.obtain(input)?.seek(input.to);
      case 'pause':
      case 'resume':
        if (input.partitions === undefined) this.assignment.isPaused = input.type === 'pause';
        for (const reader of this.assignment.select(input.partitions)) reader.isPaused = input.type === 'pause';
        this.#effects.push({ type: 'records' });
        return;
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
        if (reader === undefined || reader.seeks !== input.seek) return;
        if (input.type === 'not-located') this.#notLocated(reader, input.error);
        else if (input.offset < 0) reader.seek('end');
        else reader.located(input.offset as Offset);
        return;
      }
      case 'answered':
      case 'clogged':
      case 'drained':
      case 'closed': {
        const link = this.#links.get(input.connection);
        if (link === undefined) return;
        if (input.type === 'answered') this.#answered(link, input.message);
        else if (input.type === 'closed') this.#links.ended(link, input.end.kind !== 'ok', this.#now);
        else link.clogged = input.type === 'clogged';
      }
    }
  }

  /** The metadata may be minutes old, and the previous owner of a partition may have read from a newer leader (KIP-320). */
  #assign(partitions: readonly AssignedPartition[]): void {
    const until = (this.#now + this.#configuration['request.timeout.ms']) as Instant;
    for (const { from, committedEpoch: epoch, ...partition } of partitions) {
      this.assignment.add(partition, from);
      this.assignment.get(partition)!.awaitedLeader = { epoch, until };
    }
    this.#update();
    if (partitions.length > 0) this.#effects.push({ type: 'refresh-metadata', topics: this.assignment.topics });
  }

  #update(): void {
    for (const topic of this.assignment.update(this.#view, this.#viewedAt)) {
      this.#effects.push({ type: 'failed', error: unusableTopic(this.#view, topic, 'READ') });
    }
  }

  /** Asks for whatever there is room for, and finds out when something else is due. */
  #drain(): void {
    let seeks = this.#links.areSilent(this.#silenceMs, this.#now) || this.assignment.lacksTopics;
    const hungry = new Map<FetchLink, PartitionReader[]>();
    for (const reader of this.assignment) {
      if (reader.goal !== undefined) this.#locate(reader);
      this.#checkNearby(reader);
      seeks ||= reader.seeksLeader;
      if (!reader.isHungry(this.#configuration['max.partition.fetch.bytes'])) continue;
      if (reader.pausedUntil > this.#now) {
        this.#wakeAt(reader.pausedUntil);
        continue;
      }
      if (this.#view.topics.get(reader.topic)?.partitions[reader.partition] === undefined) {
        seeks = true; // deleted, or not there yet: it has no id to ask by
        continue;
      }
      if (reader.hasStaleLeader(this.#now)) {
        seeks = true;
        continue;
      }
      const { node } = reader.nearby ?? { node: reader.leader };
      const link = this.#links.to(node, this.#view.brokers.get(node), this.#now);
      if (link === undefined) seeks = true;
      else if (link.throttledUntil > this.#now) this.#wakeAt(link.throttledUntil);
      else if (hungry.has(link)) hungry.get(link)!.push(reader);
      else hungry.set(link, [reader]);
    }
    for (const [link, readers] of hungry)
      if (!link.clogged && link.requests.size < POLLS_MAX) this.#fetch(link, readers);
    if (!seeks) return this.#search.found();
    const { topics } = this.assignment;
    if (this.#search.isDue(this.#now)) this.#effects.push({ type: 'refresh-metadata', topics });
    this.#wakeAt(this.#search.nextAt);
  }

  /** After a while the leader is asked whether the replica nearby is still the best. One that is gone or silent is not. */
  #checkNearby(reader: PartitionReader): void {
    const { nearby, servedAt } = reader;
    if (nearby === undefined) return;
    if (this.#now - servedAt > this.#silenceMs || !this.#view.brokers.has(nearby.node)) this.#stayWithLeader(reader);
    else if (this.#now >= nearby.until) reader.leaveNearby();
  }

  #stayWithLeader(reader: PartitionReader): void {
    reader.staysWithLeaderUntil = (this.#now + NEARBY_MS) as Instant;
    reader.leaveNearby();
  }

  get #silenceMs(): number {
    return this.#configuration['fetch.max.wait.ms'] + SILENCE_MS;
  }

  #locate(reader: PartitionReader): void {
    if (reader.isLocating || reader.isStuck) return;
    reader.isLocating = true;
    const { topic, partition, seeks: seek, goal } = reader;
    this.#effects.push({ type: 'locate', topic, partition, seek, at: goal! });
  }

  #notLocated(reader: PartitionReader, error: MoldauError): void {
    // The brokers that responded may have stale metadata. Only the consumer's view, which never goes back, proves a deletion.
    const isKnown = this.#view.topics.get(reader.topic)?.partitions[reader.partition] !== undefined;
    const mayExist = isKnown || this.assignment.awaits(reader.topic);
    if (error.error !== 'UNKNOWN_TOPIC_OR_PARTITION' || !mayExist) return this.#fail(reader, error);
    reader.isLocating = false;
    if (isKnown) this.#effects.push({ type: 'refresh-metadata', topics: this.assignment.topics });
  }

  #fetch(link: FetchLink, readers: readonly PartitionReader[]): void {
    const configuration = this.#configuration;
    const correlation = ++this.#correlation;
    const partitions = readers.map((reader) => {
      reader.asked(correlation);
      return {
        topicId: this.#view.topics.get(reader.topic)!.id,
        partition: reader.partition,
        leaderEpoch: reader.leaderEpoch,
        fetchOffset: reader.fetchOffset,
        lastFetchedEpoch: reader.lastEpoch,
        maxBytes: configuration['max.partition.fetch.bytes'],
      };
    });
    link.requests.set(correlation, { readers, keys: partitions.map(keyOf), sentAt: this.#now });
    this.#wakeAt((this.#now + this.#silenceMs) as Instant);
    const message = {
      correlation,
      maxWaitMs: configuration['fetch.max.wait.ms'],
      minBytes: configuration['fetch.min.bytes'],
      maxBytes: configuration['fetch.max.bytes'],
      readCommitted: configuration['isolation.level'] === 'read_committed',
      rack: readers.some(({ staysWithLeaderUntil }) => staysWithLeaderUntil > this.#now)
        ? ''
        : configuration['client.rack'],
      partitions,
      client: clientName(configuration),
    };
    this.#effects.push({ type: 'send', connection: link.connection, message });
  }

  #answered(link: FetchLink, { correlation, partitions, throttle }: messages.client.FetchResponse): void {
    if (throttle !== undefined) link.throttledUntil = (this.#now + throttle.waitMs) as Instant;
    const request = link.requests.get(correlation);
    if (request === undefined) return;
    link.requests.delete(correlation);
    this.#links.worked(link);
    const answers = new Map(partitions.map((answer) => [keyOf(answer), answer]));
    let news = false;
    for (const [index, reader] of request.readers.entries()) {
      const answer = answers.get(request.keys[index]!);
      if (!reader.answered(correlation) || answer === undefined) continue;
      if (answer.error === Errors.NONE)
        reader.served(Math.max(this.#now, link.throttledUntil) as Instant, this.#endOf(answer));
      if (answer.error !== Errors.NONE && reader.nearby !== undefined) this.#stayWithLeader(reader);
      else if (answer.error !== Errors.NONE) this.#refused(reader, answer);
      else if (answer.preferredReadReplica >= 0)
        reader.nearby = { node: answer.preferredReadReplica, until: (this.#now + NEARBY_MS) as Instant };
      else if (answer.divergingEndOffset >= 0) this.#truncated(reader, answer);
      else news = reader.receive(answer.records, answer.aborted) || news;
    }
    if (news) this.#effects.push({ type: 'records' });
  }

  /** Of what this consumer may see. */
  #endOf({ highWatermark, lastStableOffset }: Answer): Offset {
    const isStable = this.#configuration['isolation.level'] === 'read_committed' && lastStableOffset >= 0;
    return (isStable ? lastStableOffset : highWatermark) as Offset;
  }

  #refused(reader: PartitionReader, { error, leader, leaderEpoch }: Answer): void {
    const { name, retriable } = errorInfo(error);
    reader.failures++;
    if (isStaleMetadataError(error)) {
      reader.seeksLeader = true;
      this.#pause(reader, SEEK_PAUSE_MS * reader.failures);
      if (leader >= 0) reader.lead(leader, leaderEpoch);
    } else if (error === Errors.OFFSET_OUT_OF_RANGE && reader.buffer.isEmpty) this.#outOfRange(reader);
    else if (error === Errors.CORRUPT_MESSAGE) this.#damaged(reader);
    else if (retriable || error === Errors.OFFSET_OUT_OF_RANGE)
      this.#pause(reader, this.#configuration['retry.backoff.ms'] * reader.failures);
    else
      this.#fail(
        reader,
        new MoldauError(
          name,
          `${reader.topic}-${reader.partition}`,
          permissionHint(error, ['READ', 'topic', reader.topic], this.#view),
        ),
      );
  }

  /** Brokers answer so when nobody has a sound copy: it will not get better. */
  #damaged(reader: PartitionReader): void {
    const what = `offset ${reader.fetchOffset} of ${reader.topic}-${reader.partition} is damaged on its only replica`;
    this.#fail(reader, new MoldauError('CORRUPT_MESSAGE', what, { hint: 'seek to an offset behind it' }));
  }

  #outOfRange(reader: PartitionReader): void {
    const policy = this.#configuration['auto.offset.reset'];
    if (policy !== 'none') return reader.seek(this.assignment.refuge);
    const what = `offset ${reader.fetchOffset} of ${reader.topic}-${reader.partition}`;
    this.#fail(reader, new MoldauError('OFFSET_OUT_OF_RANGE', what, { hint: 'seek, or set auto.offset.reset' }));
  }

  #failWithoutStart(reader: PartitionReader): void {
    const what = `${reader.topic}-${reader.partition}: group ${this.#configuration['group.id']} has no offset there`;
    this.#fail(
      reader,
      new MoldauError('OFFSET_OUT_OF_RANGE', what, { hint: 'seek, or set from or auto.offset.reset' }),
    );
  }

  /** Records that were read are gone: an unclean election let a replica lead that lacked them (KIP-320). */
  #truncated(reader: PartitionReader, { divergingEndOffset, divergingEpoch }: Answer): void {
    const { position = 0 } = reader;
    const lost = position > divergingEndOffset && this.#configuration['auto.offset.reset'] === 'none';
    reader.truncated(divergingEndOffset as Offset, divergingEpoch);
    if (!lost) return;
    const what = `${reader.topic}-${reader.partition} was cut off at ${divergingEndOffset}, ${position} was next`;
    this.#fail(reader, new MoldauError('OFFSET_OUT_OF_RANGE', what, { hint: 'seek, or set auto.offset.reset' }));
  }

  #fail(reader: PartitionReader, error: MoldauError): void {
    reader.isStuck = true;
    this.#effects.push({ type: 'failed', error });
  }

  #pause(reader: PartitionReader, ms: number): void {
    reader.pausedUntil = (this.#now + Math.min(ms, this.#configuration['retry.backoff.max.ms'])) as Instant;
  }

  #wakeAt(at: Instant): void {
    if (this.#deadline === undefined || at < this.#deadline) this.#deadline = at;
  }
}

function keyOf({ topicId, partition }: { readonly topicId: Buffer; readonly partition: number }): string {
  return `${topicId.toString('latin1')}${partition}`;
}
