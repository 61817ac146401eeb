import { type Instant, type ProducerId, type TopicId, ZERO_UUID } from '@moldau/core';
import { baseSequenceOf, HEADER_BYTES, producerEpochOf, producerIdOf } from '@moldau/records';

/** Where a batch was to go. Of a topic that is unknown here there is one name only: ZERO_UUID or '' stands for the other. */
export interface TopicIdPartition {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
}

interface RefusedBatch {
  readonly epoch: number;
  readonly sequence: number;
  readonly until: Instant;
}

/** Some 10 MB. The oldest make way for others. */
const BATCHES_MAX = 50_000;
/** Clients send a refused batch again after seconds. Later ones have given it up, and do not count on its sequence. */
const REMEMBERED_MS = 5 * 60_000;

/**
 * The first batch that each idempotent producer sent to a partition in vain and has not sent again. Later batches must not
 * overtake it: a log takes any sequence of a producer that it does not know (KIP-98), and clients take that success as proof
 * of the batches before. Whoever leads next needs to know what was refused here before, so this belongs to the broker: it
 * outlives roles, and speaks of partitions that are yet to come.
 */
export class RejectedBatches {
  readonly #clock: { now(): Instant };
  readonly #batchesMax: number;
  /** Longest remembered first. */
  readonly #first = new Map<string, RefusedBatch>();

  constructor(clock: { now(): Instant }, batchesMax = BATCHES_MAX) {
    this.#clock = clock;
    this.#batchesMax = batchesMax;
  }

  get size(): number {
    return this.#first.size;
  }

  /** Whether that batch has to wait until an earlier one has come again. */
  holdsBack(batch: Buffer, place: TopicIdPartition, producers: { knows(id: ProducerId): boolean }): boolean {
    if (this.#first.size === 0 || !isIdempotent(batch)) return false;
    // What comes after a known batch the log finds out by itself.
    return !producers.knows(producerIdOf(batch)) && this.#isBehind(batch, place);
  }

  add(batch: Buffer, place: TopicIdPartition): void {
    if (!isIdempotent(batch) || this.#isBehind(batch, place)) return;
    const now = this.#clock.now();
    const key = keysOf(batch, place)[0]!;
    this.#first.delete(key); // or it would keep its former turn
    const until = (now + REMEMBERED_MS) as Instant;
    this.#first.set(key, { epoch: producerEpochOf(batch), sequence: baseSequenceOf(batch), until });
    for (const [oldest, refused] of this.#first) {
      if (refused.until > now && this.#first.size <= this.#batchesMax) break;
      this.#first.delete(oldest);
    }
  }

  /** It has come again, or the producer began anew. */
  taken(batch: Buffer, place: TopicIdPartition): void {
    if (this.#first.size === 0 || !isIdempotent(batch)) return;
    for (const key of keysOf(batch, place)) this.#first.delete(key);
  }

  #isBehind(batch: Buffer, place: TopicIdPartition): boolean {
    const now = this.#clock.now();
    return keysOf(batch, place).some((key) => {
      const first = this.#first.get(key);
      if (first === undefined || first.until <= now) return false;
      return first.epoch === producerEpochOf(batch) && first.sequence < baseSequenceOf(batch);
    });
  }
}

/** Bytes that are no batch count as a batch of nobody. */
function isIdempotent(batch: Buffer): boolean {
  return batch.length >= HEADER_BYTES && producerIdOf(batch) >= 0;
}

/** The topic may have been unknown when the batch first came, so there is a key for each of its names. */
function keysOf(batch: Buffer, { topicId, topicName, partition }: TopicIdPartition): string[] {
  const names = topicId === ZERO_UUID ? [topicName] : [topicId, topicName];
  return names.map((name) => `${producerIdOf(batch)} ${partition} ${name}`);
}
