import { type Instant, instantAfter, type ProducerId, type TopicId, ZERO_UUID } from '@moldau/core';
import { baseSequenceOf, HEADER_BYTES, producerEpochOf, producerIdOf } from '@moldau/records';

/** A batch's destination. For a topic unknown to this broker, the id is ZERO_UUID or the name is empty. */
export interface TopicIdPartition {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
}

interface SequenceChecks {
  checksSequence(batch: Buffer): boolean;
}

interface RejectedBatch {
  readonly epoch: number;
  readonly sequence: number;
  readonly until: Instant;
  /** Whether only `demandRetry` has rejected it. */
  readonly isDemanded: boolean;
}

/** The most batches remembered, which take about 10 MB. The oldest are evicted first. */
const BATCHES_MAX = 50_000;
/** How long a rejection is remembered. Clients retry within seconds, so by then the producer has given up the batch. */
const REMEMBERED_MS = 5 * 60_000;

/**
 * Remembers, per idempotent producer and partition, the first batch that was rejected and not yet retried. Later
 * batches must not overtake it: a log accepts any sequence from an unknown producer (KIP-98), and clients take that
 * success as proof that the earlier batches arrived. The state belongs to the broker, because it must survive role
 * changes and cover partitions that this broker does not host yet.
 *
 * The retry may succeed on another broker. A rejection therefore counts only as long as this broker's log would show
 * that: until the producer can have expired, and until the log skips records that it never had.
 */
export class RejectedBatches {
  readonly #clock: { now(): Instant };
  readonly #producerExpirationMs: () => number;
  readonly #batchesMax: number;
  /** The first rejected batch of each producer and partition, oldest first. */
  readonly #first = new Map<string, RejectedBatch>();

  constructor(clock: { now(): Instant }, producerExpirationMs: () => number, batchesMax = BATCHES_MAX) {
    this.#clock = clock;
    this.#producerExpirationMs = producerExpirationMs;
    this.#batchesMax = batchesMax;
  }

  get size(): number {
    return this.#first.size;
  }

  /** Whether the batch must be rejected because an earlier one has not been retried yet. */
  isBlocked(batch: Buffer, destination: TopicIdPartition, producers: SequenceChecks): boolean {
    if (this.#first.size === 0 || !isIdempotent(batch)) return false;
    return !producers.checksSequence(batch) && this.#isBehind(batch, destination);
  }

  /**
   * Whether a new leader must reject the batch with a retriable error. Kafka's Java client sends to the new leader while
   * an earlier batch still waits at a former one that hangs, and this log may be unable to notice the gap. But the client
   * retries only its oldest open batch, so the retry of the first rejected batch is in order.
   */
  demandRetry(
    batch: Buffer,
    destination: TopicIdPartition,
    producers: SequenceChecks,
    leadership: { readonly leaderEpoch: number; readonly since: Instant },
  ): boolean {
    if (leadership.leaderEpoch === 0 || !isIdempotent(batch) || baseSequenceOf(batch) === 0) return false;
    if (producers.checksSequence(batch) || this.#clock.now() - leadership.since >= this.#rememberedMs) return false;
    const first = this.#notAfter(batch, destination);
    // The producer may have given up a batch with another error. It then needs OUT_OF_ORDER_SEQUENCE_NUMBER to continue.
    if (first.length > 0)
      return first.every(({ sequence, isDemanded }) => isDemanded && sequence < baseSequenceOf(batch));
    this.add(batch, destination, true);
    return true;
  }

  get #rememberedMs(): number {
    return Math.min(REMEMBERED_MS, this.#producerExpirationMs());
  }

  add(batch: Buffer, destination: TopicIdPartition, isDemanded = false): void {
    if (!isIdempotent(batch) || this.#isBehind(batch, destination)) return;
    const now = this.#clock.now();
    const key = keysOf(producerIdOf(batch), destination)[0]!;
    this.#first.delete(key); // Move the key to the end of the eviction order.
    const until = instantAfter(now, this.#rememberedMs);
    this.#first.set(key, { epoch: producerEpochOf(batch), sequence: baseSequenceOf(batch), until, isDemanded });
    for (const [oldest, rejected] of this.#first) {
      if (rejected.until > now && this.#first.size <= this.#batchesMax) break;
      this.#first.delete(oldest);
    }
  }

  /** Called after a successful append: the producer has retried the batch or started over. */
  accepted(batch: Buffer, destination: TopicIdPartition): void {
    if (this.#first.size === 0 || !isIdempotent(batch)) return;
    for (const key of keysOf(producerIdOf(batch), destination)) this.#first.delete(key);
  }

  /** Called when the partition's log has skipped records, which may include the retries. */
  forget({ topicId, topicName, partition }: TopicIdPartition): void {
    const [byId, byName] = [` ${partition} ${topicId}`, ` ${partition} ${topicName}`];
    for (const key of this.#first.keys()) if (key.endsWith(byId) || key.endsWith(byName)) this.#first.delete(key);
  }

  /** Called when a producer expires. The rejected batch may have been a retry, whose original the log had long before. */
  forgetWritten(
    destination: TopicIdPartition,
    id: ProducerId,
    last: { readonly epoch: number; readonly lastSequence: number },
  ): void {
    for (const key of keysOf(id, destination)) {
      const first = this.#first.get(key);
      if (first?.epoch === last.epoch && first.sequence <= last.lastSequence) this.#first.delete(key);
    }
  }

  #isBehind(batch: Buffer, destination: TopicIdPartition): boolean {
    return this.#notAfter(batch, destination).some(({ sequence }) => sequence < baseSequenceOf(batch));
  }

  /** The remembered rejections of this batch, or of an earlier one of its producer. */
  #notAfter(batch: Buffer, destination: TopicIdPartition): RejectedBatch[] {
    const now = this.#clock.now();
    return keysOf(producerIdOf(batch), destination)
      .flatMap((key) => this.#first.get(key) ?? [])
      .filter(
        ({ epoch, sequence, until }) =>
          until > now && epoch === producerEpochOf(batch) && sequence <= baseSequenceOf(batch),
      );
  }
}

/** Whether the batch has a producer id. False if it is too short to have a header. */
export function isIdempotent(batch: Buffer): boolean {
  return batch.length >= HEADER_BYTES && producerIdOf(batch) >= 0;
}

/**
 * A producer's map keys: one with the topic id and one with the name, because a rejection that was recorded while the
 * topic was unknown has only one of the two.
 */
function keysOf(id: ProducerId, { topicId, topicName, partition }: TopicIdPartition): string[] {
  const names = topicId === ZERO_UUID ? [topicName] : [topicId, topicName];
  return names.map((name) => `${id} ${partition} ${name}`);
}
