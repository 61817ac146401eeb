import {
  type ClientConfiguration,
  Errors,
  type Instant,
  instantAfter,
  type Machine,
  MoldauError,
  NO_OFFSET,
  NO_PRODUCER,
  type Offset,
  type Random,
  retryDelayMs,
  type StreamEnd,
  type Timestamp,
} from '@moldau/core';
import { messages } from '@moldau/rpc';
import { BrokerConnections } from '../cluster/broker-connections.ts';
import { clientName } from '../cluster/client-name.ts';
import { EMPTY_VIEW, unusableTopic } from '../cluster/cluster-view.ts';
import { LeaderSearch } from '../cluster/leader-search.ts';
import { type OutageHints, outageHints } from '../outage-hints.ts';
import type { AnyProducerRecord } from '../record.ts';
import { batchActionFor, isRejection } from './batch-action.ts';
import { BatchPool } from './batch-pool.ts';
import { EPOCH_MAX, type PartitionQueue, type ProducerIdentity } from './partition-queue.ts';
import type { Listener } from './pending-record.ts';
import {
  ackError,
  connectionLost,
  isTooLarge,
  oversizedBatch,
  throttled,
  unknownOutcome,
  unreachable,
  writeDenied,
} from './produce-errors.ts';
import { type BatchAttempt, ProduceLink } from './produce-link.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type {
  Partitioner,
  PendingPartition,
  ProducerEffect,
  ProducerInput,
  ProducerMetrics,
} from './producer-contract.ts';
import { RecordAccumulator } from './record-accumulator.ts';
import { RecordSettler } from './record-settler.ts';
import type { FencedParts } from './sequence-fence.ts';
import { StallDetector } from './stall-detector.ts';
import type { Withdrawable } from './waiting-records.ts';

export interface ProducerMachineOptions {
  readonly configuration: ClientConfiguration;
  readonly partitioner: 'default' | 'round-robin' | Partitioner;
  readonly random: Random;
  readonly isKafka?: boolean | undefined;
}

const ACKS = { all: -1, '1': 1, '0': 0 } as const;
/** After this much silence from a leader, the producer refreshes its metadata. */
const SILENCE_MS = 1000;
/** A drain visits every partition that has records. Beyond this number, the new batches of one tick share a drain. */
const DRAIN_AT_ONCE_MAX = 1000;
const BACKLOG_GROWTH = 16;
/** The backoff before retrying at a broker that responded that it is not the leader. Its metadata may be behind. */
const NOT_LEADER_BACKOFF_MS = 20;

/**
 * The producer's state machine, which does no I/O. It batches records, sends the batches to the leaders and retries
 * them. With idempotence, retries neither duplicate nor reorder records.
 */
export class ProducerMachine implements Machine<ProducerInput, ProducerEffect> {
  readonly #configuration: ClientConfiguration;
  readonly #accumulator: RecordAccumulator;
  readonly #settler: RecordSettler;
  readonly #links: BrokerConnections<ProduceLink>;
  readonly #search: LeaderSearch;
  readonly #pool: BatchPool;
  readonly #stalls: StallDetector;
  readonly #isKafka: boolean;
  readonly #hints: OutageHints;
  #view = EMPTY_VIEW;
  /** Undefined while the producer waits for a producer id. */
  #identity: ProducerIdentity | undefined;
  /** Empty unless the producer is transactional. A transactional producer gets its id and epoch from `Transactions`. */
  readonly #transactionalId: string;
  #isRequestingProducerId = false;
  /**
   * Makes the next `#drain` refresh the metadata. It is set when a batch has used up its retries at a wrong leader, and
   * when a stream breaks, because with `acks=0` a broker that is no longer the leader can only report it that way.
   */
  #mayHaveStaleMetadata = false;
  #correlation = 0;
  #effects: ProducerEffect[] = [];
  #deadline: Instant | undefined;
  #now = 0 as Instant;

  constructor({ configuration, partitioner, random, isKafka = false }: ProducerMachineOptions) {
    this.#isKafka = isKafka;
    this.#hints = outageHints({ isKafka });
    this.#stalls = new StallDetector(this.#hints.diagnosis);
    this.#configuration = configuration;
    const idempotent = configuration['enable.idempotence'];
    if (!idempotent) this.#identity = { producerId: NO_PRODUCER };
    this.#transactionalId = configuration['transactional.id'] ?? '';
    const requestsMax = configuration['max.in.flight.requests.per.connection'];
    const limits = { requestsMax, requestBytesMax: configuration['max.request.size'] };
    const batchBytes = Math.min(configuration['batch.size'], limits.requestBytesMax);
    const send = (link: ProduceLink, batches: BatchAttempt[]) => this.#send(link, batches);
    this.#links = new BrokerConnections({
      configuration,
      random,
      make: (connected) => new ProduceLink(connected, limits, send),
      emit: (effect) => this.#effects.push(effect),
      lost: (link) => this.#retryInFlight(link),
      isAwaited: ({ requests }) => [...requests.values()].some(({ batches }) => batches.some(isCurrentAttempt)),
      wakeAt: (at) => this.#wakeAt(at),
    });
    this.#search = new LeaderSearch(configuration['retry.backoff.max.ms']);
    // The pool holds up to twice `buffer.memory`, because a batch's buffer may be twice as large as its content.
    this.#pool = new BatchPool(2 * configuration['buffer.memory']);
    this.#accumulator = new RecordAccumulator({
      configuration,
      partitioner,
      random,
      partitions: {
        batchBytes,
        // Batches grow beyond `batch.size` during a backlog only if one that is too large can be split and retried. A
        // transaction cannot split batches, and with `acks=0` the rejection would go unnoticed.
        backlogBatchBytes:
          this.#transactionalId === '' && configuration.acks !== '0'
            ? Math.max(batchBytes, Math.min(batchBytes * BACKLOG_GROWTH, limits.requestBytesMax / 4))
            : batchBytes,
        lingerMs: configuration['linger.ms'],
        inFlightMax: requestsMax,
        idempotent,
        memory: this.#pool,
        keepsRecords: typeof partitioner === 'function',
      },
      reject: (record, error) => this.#settler.reject(record, error, this.#now),
    });
    this.#settler = new RecordSettler(this.#accumulator);
  }

  /**
   * Accepts a record. For speed it does not go through `handle`, so if it returns true, the caller must pass a `ready`
   * input next.
   */
  append(
    record: AnyProducerRecord,
    listener: Listener | undefined,
    token: unknown,
    now: Instant,
    wall: Timestamp,
  ): boolean {
    this.#settler.stats.taken(now);
    this.#now = now;
    return this.#accumulator.append(record, listener, token, now, wall);
  }

  /** Fails a record that could not be encoded. The caller must pass a `ready` input next. */
  reject(topic: string, error: MoldauError, listener: Listener | undefined, token: unknown, now: Instant): void {
    const { flushGroup } = this.#accumulator;
    flushGroup.open++;
    this.#settler.stats.taken(now);
    const unsent = { record: { topic, value: null }, timestamp: 0 as Timestamp, bytes: 0, acceptedAt: now };
    this.#settler.reject({ ...unsent, listener, token, flushGroup }, error, now);
  }

  /** Fails a record that is in no batch yet. If it returns true, the caller must pass a `ready` input next. */
  withdraw(topic: string, token: Withdrawable, error: () => MoldauError, now: Instant): boolean {
    const queue = this.#accumulator.topics.get(topic);
    const pending = queue?.blocked.withdraw(token) ?? queue?.awaitingPartition.withdraw(token);
    if (pending !== undefined) this.#settler.reject(pending, error(), now);
    return pending !== undefined;
  }

  /** Forgets the connections and the pooled memory, unless a record or a request is pending. Returns whether it did. */
  suspend(): boolean {
    const { records, acknowledged, failed } = this.#settler.stats;
    if (records > acknowledged + failed || this.#settler.hasResults || this.#isRequestingProducerId) return false;
    for (const link of [...this.#links]) this.#links.ended(link, false, this.#now);
    this.#pool.clear();
    return true;
  }

  get topics(): string[] {
    return [...this.#accumulator.topics.keys()];
  }

  get stats(): ProducerMetrics {
    return this.#settler.stats;
  }

  get pending(): PendingPartition[] {
    return [...this.#accumulator.busy].flatMap(({ topic, partition, leader, leaderEpoch, inFlight, oldest }) =>
      oldest ? [{ topic, partition, leader, leaderEpoch, inFlight: inFlight.length, error: oldest.lastError }] : [],
    );
  }

  /** Whether the pending records have used up `buffer.memory`. */
  get isFull(): boolean {
    return this.#accumulator.isFull;
  }

  handle(input: ProducerInput, now: Instant): void {
    this.#now = now;
    if (input.type === 'ready' && this.#accumulator.busy.size > DRAIN_AT_ONCE_MAX) return this.#wakeAt(now);
    this.#deadline = undefined;
    this.#apply(input);
    this.#drain();
    // A `ready` input arrives inside `send`. Results then wait for the next tick, so that no callback of the
    // application runs before `send` has returned.
    if (input.type !== 'ready') this.#effects = this.#effects.concat(this.#settler.takeEffects());
    else if (this.#settler.hasResults) this.#wakeAt(now);
  }

  takeEffects(): ProducerEffect[] {
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }

  nextDeadline(): Instant | undefined {
    return this.#deadline;
  }

  #apply(input: ProducerInput): void {
    switch (input.type) {
      case 'metadata':
        this.#view = input.view;
        return this.#accumulator.update(input.view, this.#now);
      case 'producer-id':
        this.#isRequestingProducerId = false;
        this.#identity = input.identity;
        return;
      case 'producer-id-denied':
        this.#isRequestingProducerId = false; // Later records request an id again.
        for (const topic of this.#accumulator.topics.values())
          this.#settler.failTopic(topic, writeDenied(topic.name, this.#view), this.#now);
        return;
      case 'flush':
        return this.#settler.flush();
      case 'abandon':
        for (const topic of this.#accumulator.topics.values())
          this.#settler.failTopic(
            topic,
            input.error ??
              new MoldauError(
                'REQUEST_TIMED_OUT',
                `${topic.name}: the producer was closed before the records were acknowledged`,
              ),
            this.#now,
          );
        return;
      case 'response':
      case 'backpressure':
      case 'drained':
      case 'closed': {
        const link = this.#links.get(input.connection);
        if (link === undefined) return;
        if (input.type === 'response') this.#onResponse(link, input.message);
        else if (input.type === 'closed') this.#onStreamEnded(link, input.end.kind);
        else link.isBackpressured = input.type === 'backpressure';
      }
    }
  }

  /** Sends all ready batches, and computes the next deadline. */
  #drain(): void {
    this.#accumulator.admit(this.#now, this.#wakeAt);
    for (const topic of this.#accumulator.missingTopics(this.#now, this.#wakeAt)) {
      topic.missingSince = undefined; // Later records get their own grace period.
      this.#settler.failTopic(topic, unusableTopic(this.#view, topic.name, 'WRITE'), this.#now);
      this.#accumulator.retire(topic);
    }
    this.#requestProducerId();
    let needsMetadata =
      this.#mayHaveStaleMetadata ||
      this.#links.checkSilence(SILENCE_MS, this.#now) ||
      this.#accumulator.needsTopicMetadata;
    this.#mayHaveStaleMetadata = false;
    for (const partition of this.#accumulator.busy) needsMetadata = this.#drainPartition(partition) || needsMetadata;
    for (const link of this.#links) link.flush();
    const reviewAt = this.#pool.review(this.#now);
    if (reviewAt !== undefined) this.#wakeAt(reviewAt);
    if (!needsMetadata) return this.#search.found();
    if (this.#search.isDue(this.#now)) this.#effects.push({ type: 'refresh-metadata', topics: this.topics });
    this.#wakeAt(this.#search.nextAt);
  }

  /** Returns true if the partition needs a metadata refresh to find its leader. */
  #drainPartition(partition: PartitionQueue): boolean {
    this.#failOverdue(partition);
    this.#reportStall(partition);
    const { busy, flushGroup } = this.#accumulator;
    if (partition.isEmpty) busy.delete(partition);
    let due = partition.dueAt(flushGroup);
    if (due === undefined || this.#identity === undefined) return false;
    if (due > this.#now) {
      this.#wakeAt(due);
      return partition.needsLeader;
    }
    const address = this.#view.brokers.get(partition.leader);
    const link = this.#links.to(partition.leader, address, this.#now);
    if (link === undefined) return true;
    if (link.throttledUntil > this.#now) {
      partition.oldest!.lastError ??= throttled(partition, this.#hints.throttled);
      this.#wakeAt(link.throttledUntil);
      return false;
    }
    while (due !== undefined && due <= this.#now && link.canSend(partition.waiting[0]!.bytes)) {
      const batch: ProducerBatch = partition.take(this.#identity);
      if (batch.attempts > 1) this.#settler.stats.retries++;
      link.add({ partition, batch, attempt: batch.attempts, bytes: batch.bytes });
      due = partition.dueAt(flushGroup);
      if (exhaustsProducerId(batch, this.#identity)) {
        this.#identity = undefined;
        break;
      }
    }
    if (due !== undefined && due > this.#now) this.#wakeAt(due);
    return false;
  }

  #send(link: ProduceLink, batches: readonly BatchAttempt[]): void {
    const correlation = ++this.#correlation;
    const acks = ACKS[this.#configuration.acks];
    const partitions = batches.map(({ partition, batch }) => ({
      topicId: this.#accumulator.topics.get(partition.topic)!.id,
      partition: partition.partition,
      records: batch.encode(this.#configuration['compression.type'], this.#transactionalId !== ''),
    }));
    const timeoutMs = this.#configuration['request.timeout.ms'];
    const client = clientName(this.#configuration);
    const message = { correlation, acks, timeoutMs, partitions, transactionalId: this.#transactionalId, client };
    this.#effects.push({ type: 'send', connection: link.connection, message });
    if (acks !== 0) {
      link.requests.set(correlation, { batches, sentAt: this.#now });
      return this.#wakeAt(instantAfter(this.#now, SILENCE_MS));
    }
    for (const { partition, batch } of batches) this.#settler.acknowledged(partition, batch, NO_OFFSET, -1, this.#now);
    this.#wakeAt(this.#now); // No response will arrive to trigger the next send.
  }

  #onResponse(link: ProduceLink, { correlation, partitions, throttle }: messages.client.ProduceResponse): void {
    if (throttle !== undefined) link.throttledUntil = instantAfter(this.#now, throttle.waitMs);
    const request = link.requests.get(correlation);
    if (request === undefined) return;
    link.requests.delete(correlation);
    this.#links.markHealthy(link);
    for (const [index, sent] of request.batches.entries()) {
      const ack = partitions[index] ?? MISSING_ACK;
      if (isRejection(ack.error, this.#isKafka)) sent.batch.noteRejection(sent.attempt);
      if (isCurrentAttempt(sent)) this.#completeBatch(sent, ack);
    }
  }

  #onStreamEnded(link: ProduceLink, end: StreamEnd['kind']): void {
    const broken = end !== 'ok';
    this.#mayHaveStaleMetadata ||= broken;
    link.wasUnreachable = end === 'unreachable';
    if (link.wasUnreachable)
      for (const { batches } of link.requests.values())
        for (const { partition, batch, attempt } of batches) {
          batch.lastError = unreachable(partition, link);
          batch.noteRejection(attempt);
        }
    this.#links.ended(link, broken, this.#now);
  }

  #completeBatch({ partition, batch }: BatchAttempt, ack: messages.client.PartitionAck): void {
    const first = partition.oldest === batch;
    const action = batchActionFor(ack.error, { first, records: batch.length });
    if (action === 'acknowledged') {
      this.#stalls.acknowledged(partition, this.#now);
      batch.releaseMemory();
      const written = batch.probe === undefined ? batch : this.#endFence(partition, batch, true).written!;
      return this.#settler.acknowledged(partition, written, ack.baseOffset as Offset, ack.logAppendTime, this.#now);
    }
    batch.lastError = ackError(partition, ack);
    if (action === 'split' || action === 'renumber') return this.#resendInNewEpoch(partition, batch, action);
    const hasFailed = action === 'failed' || batch.attempts > this.#configuration.retries;
    if (hasFailed) this.#settler.fail(partition, batch, batch.lastError, this.#now);
    else partition.retry(batch);
    if (action === 'find-leader') {
      this.#mayHaveStaleMetadata ||= hasFailed;
      partition.needsLeader = true;
      this.#backOff(partition, NOT_LEADER_BACKOFF_MS * batch.attempts);
      if (ack.leader >= 0) partition.setLeader(ack.leader, ack.leaderEpoch);
    } else if (first && !hasFailed) this.#backOff(partition, retryDelayMs(this.#configuration, batch.attempts));
  }

  /** Splits or renumbers a batch, as soon as no earlier attempt of it can be appended. */
  #resendInNewEpoch(partition: PartitionQueue, batch: ProducerBatch, action: 'split' | 'renumber'): void {
    const error = batch.lastError!;
    // An open transaction cannot bump the epoch.
    if (this.#transactionalId !== '') {
      if (isTooLarge(error)) partition.avoidSizeOf(batch);
      return this.#settler.fail(partition, batch, isTooLarge(error) ? oversizedBatch(error) : error, this.#now);
    }
    // A fence has to wait until the older batches are settled.
    if (batch.hasUnknownAttempt && partition.oldest !== batch) return partition.retry(batch);
    const running = partition.fenceOf(batch);
    const fence = running ?? partition.startFence(batch, action === 'renumber');
    if (fence === undefined)
      return action === 'split' ? partition.remove(batch, batch.split()) : partition.renumber(batch);
    const advance = () => (action === 'split' ? fence.onInvalid(error) : fence.onOutOfOrder());
    if (running === undefined ? fence.prepareProbe() : advance()) return partition.retry(batch);
    const { rest } = this.#endFence(partition, batch, false);
    if (rest !== undefined) this.#settler.fail(partition, rest, unknownOutcome(partition, error), this.#now);
  }

  /** Replaces a batch with the parts of its fence, and fails those that the broker rejected. */
  #endFence(partition: PartitionQueue, batch: ProducerBatch, isProbeWritten: boolean): FencedParts {
    const parts = partition.fenceOf(batch)!.parts(isProbeWritten);
    const { rejected, written, rest } = parts;
    if (isProbeWritten) partition.restart();
    partition.remove(batch, [...rejected.map(({ part }) => part), written ?? [], rest ?? []].flat());
    for (const { part, error } of rejected) this.#settler.fail(partition, part, error, this.#now);
    return parts;
  }

  #backOff(partition: PartitionQueue, ms: number): void {
    partition.backoffUntil = instantAfter(this.#now, Math.min(ms, this.#configuration['retry.backoff.max.ms']));
  }

  /** It is unknown which in-flight batches of a closed stream arrived, so `retries` limits a retry that could duplicate one. */
  #retryInFlight({ requests, wasUnreachable }: ProduceLink): void {
    const { retries, 'enable.idempotence': isIdempotent } = this.#configuration;
    for (const { batches } of requests.values())
      for (const sent of batches) {
        if (!isCurrentAttempt(sent)) continue;
        const { partition, batch } = sent;
        if (isIdempotent || wasUnreachable || batch.attempts <= retries) partition.retry(batch);
        else this.#settler.fail(partition, batch, connectionLost(partition), this.#now);
      }
  }

  #requestProducerId(): void {
    if (this.#identity !== undefined || this.#isRequestingProducerId || this.#accumulator.busy.size === 0) return;
    if (this.#transactionalId !== '') return;
    this.#isRequestingProducerId = true;
    this.#effects.push({ type: 'init-producer-id' });
  }

  #failOverdue(partition: PartitionQueue): void {
    const timeoutMs = this.#configuration['delivery.timeout.ms'];
    for (let batch = partition.oldest; batch !== undefined; batch = partition.oldest) {
      const overdueAt = instantAfter(batch.acceptedAt, timeoutMs);
      if (this.#now < overdueAt) return this.#wakeAt(overdueAt);
      const { lastError } = batch;
      const reason = lastError === undefined ? 'no response' : `last error ${lastError.error}`;
      const what = `${partition.topic}-${partition.partition}: not acknowledged within ${timeoutMs} ms, ${reason}`;
      const hint = lastError?.hint ?? this.#hints.diagnosis;
      const error = new MoldauError('REQUEST_TIMED_OUT', what, { hint, cause: lastError });
      this.#settler.fail(partition, batch, error, this.#now);
    }
  }

  #reportStall(partition: PartitionQueue): void {
    const stall = this.#stalls.review(partition, this.#now);
    if (stall instanceof MoldauError) this.#effects.push({ type: 'stalled', error: stall });
    else if (stall !== undefined) this.#wakeAt(stall);
  }

  #wakeAt = (at: Instant): void => {
    if (this.#deadline === undefined || at < this.#deadline) this.#deadline = at;
  };
}

const MISSING_ACK = messages.client.PartitionAck.create({ error: Errors.NETWORK_EXCEPTION, leader: -1 });

/** Whether this attempt still counts: its batch has been neither retried nor failed since. */
function isCurrentAttempt({ partition, batch, attempt }: BatchAttempt): boolean {
  return batch.attempts === attempt && partition.inFlight.includes(batch);
}

/** Whether this batch starts the last epoch (32767) of the producer id, so that the next bump needs a new id. */
function exhaustsProducerId({ sequence }: ProducerBatch, { producerId }: ProducerIdentity): boolean {
  return sequence?.first === 0 && sequence.epoch === EPOCH_MAX && sequence.producerId === producerId;
}
