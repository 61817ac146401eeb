import { type Instant, instantAfter, type ProducerId, type TopicId, ZERO_UUID } from '@moldau/core';
import { baseSequenceOf, HEADER_BYTES, producerEpochOf, producerIdOf } from '@moldau/records';

/** A batch's destination. For a topic unknown to this broker, the id is ZERO_UUID or the name is empty. */
export interface TopicIdPartition {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
}

interface RejectedBatch {
  readonly epoch: number;
  readonly sequence: number;
  readonly until: Instant;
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
 */
export class RejectedBatches {
  readonly #clock: { now(): Instant };
  readonly #batchesMax: number;
  /** The first rejected batch of each producer and partition, oldest first. */
  readonly #first = new Map<string, RejectedBatch>();

  constructor(clock: { now(): Instant }, batchesMax = BATCHES_MAX) {
    this.#clock = clock;
    this.#batchesMax = batchesMax;
  }

  get size(): number {
    return this.#first.size;
  }

  /** Whether the batch must be rejected because an earlier one has not been retried yet. */
  isBlocked(batch: Buffer, destination: TopicIdPartition, producers: { knows(id: ProducerId): boolean }): boolean {
    if (this.#first.size === 0 || !isIdempotent(batch)) return false;
    // For a known producer, the log checks the sequence itself.
    return !producers.knows(producerIdOf(batch)) && this.#isBehind(batch, destination);
  }

  add(batch: Buffer, destination: TopicIdPartition): void {
    if (!isIdempotent(batch) || this.#isBehind(batch, destination)) return;
    const now = this.#clock.now();
    const key = keysOf(batch, destination)[0]!;
    this.#first.delete(key); // Move the key to the end of the eviction order.
    const until = instantAfter(now, REMEMBERED_MS);
    this.#first.set(key, { epoch: producerEpochOf(batch), sequence: baseSequenceOf(batch), until });
    for (const [oldest, rejected] of this.#first) {
      if (rejected.until > now && this.#first.size <= this.#batchesMax) break;
      this.#first.delete(oldest);
    }
  }

  /** Called after a successful append: the producer has retried the batch or started over. */
  accepted(batch: Buffer, destination: TopicIdPartition): void {
    if (this.#first.size === 0 || !isIdempotent(batch)) return;
    for (const key of keysOf(batch, destination)) this.#first.delete(key);
  }

  #isBehind(batch: Buffer, destination: TopicIdPartition): boolean {
    const now = this.#clock.now();
    return keysOf(batch, destination).some((key) => {
      const first = this.#first.get(key);
      if (first === undefined || first.until <= now) return false;
      return first.epoch === producerEpochOf(batch) && first.sequence < baseSequenceOf(batch);
    });
  }
}

/** Whether the batch has a producer id. False if it is too short to have a header. */
export function isIdempotent(batch: Buffer): boolean {
  return batch.length >= HEADER_BYTES && producerIdOf(batch) >= 0;
}

/**
 * The batch's map keys: one with the topic id and one with the name, because a rejection that was recorded while the
 * topic was unknown has only one of the two.
 */
function keysOf(batch: Buffer, { topicId, topicName, partition }: TopicIdPartition): string[] {
  const names = topicId === ZERO_UUID ? [topicName] : [topicId, topicName];
  return names.map((name) => `${producerIdOf(batch)} ${partition} ${name}`);
}
