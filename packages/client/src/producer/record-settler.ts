import { type Instant, type MoldauError, NO_OFFSET, type Offset, type Timestamp } from '@moldau/core';
import { BatchCallbacks } from './batch-callbacks.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { Generation, PendingRecord } from './pending-record.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type { ProducerEffect, Settled } from './producer-contract.ts';
import { ProducerStats } from './producer-stats.ts';
import type { RecordAccumulator } from './record-accumulator.ts';
import type { TopicQueue } from './topic-queue.ts';

/** Takes records off the producer's hands and keeps the news of them until it may be told. */
export class RecordSettler {
  readonly stats = new ProducerStats();
  readonly #intake: RecordAccumulator;
  #news: Settled[] = [];
  readonly #flushes: Generation[] = [];

  constructor(intake: RecordAccumulator) {
    this.#intake = intake;
  }

  get hasNews(): boolean {
    return this.#news.length > 0;
  }

  /** Everything taken so far belongs together; `news` tells when all of it is settled. */
  flush(): void {
    this.#flushes.push(this.#intake.generation);
    this.#intake.generation = { open: 0 };
  }

  acknowledged(partition: PartitionQueue, batch: ProducerBatch, baseOffset: Offset, appendTime: number, now: Instant) {
    partition.acknowledged(batch);
    this.stats.settled(batch.length, true, now);
    this.#intake.releaseBatch(batch);
    this.#news.push({
      type: 'settled',
      records: batch.notes,
      error: undefined,
      topic: partition.topic,
      partition: partition.partition,
      baseOffset,
      appendTime: appendTime < 0 ? undefined : (appendTime as Timestamp),
    });
  }

  fail(partition: PartitionQueue, batch: ProducerBatch, error: MoldauError, now: Instant): void {
    partition.remove(batch);
    this.#intake.releaseBatch(batch);
    this.#failed(batch.notes, partition.topic, partition.partition, error, now);
  }

  /** For a record that never came into a batch. */
  refuse(record: PendingRecord, error: MoldauError, now: Instant): void {
    this.#intake.release(record);
    const notes = new BatchCallbacks();
    notes.add(record);
    this.#failed(notes, record.record.topic, record.record.partition ?? -1, error, now);
  }

  /** One piece of news for all that wait, and one for each batch. */
  failTopic({ name, early, anteroom, partitions }: TopicQueue, error: MoldauError, now: Instant): void {
    const waiting = new BatchCallbacks();
    for (let record = early.shift() ?? anteroom.shift(); record; record = early.shift() ?? anteroom.shift()) {
      this.#intake.release(record);
      waiting.add(record);
    }
    if (waiting.length > 0) this.#failed(waiting, name, -1, error, now);
    for (const partition of partitions)
      for (let batch = partition.oldest; batch !== undefined; batch = partition.oldest)
        this.fail(partition, batch, error, now);
  }

  /** What users hear, in order. */
  news(): ProducerEffect[] {
    const effects: ProducerEffect[] = this.#news;
    this.#news = [];
    while (this.#flushes[0]?.open === 0) {
      this.#flushes.shift();
      effects.push({ type: 'flushed' });
    }
    if (this.#intake.findRoom()) effects.push({ type: 'room' });
    return effects;
  }

  #failed(records: BatchCallbacks, topic: string, partition: number, error: MoldauError, now: Instant): void {
    this.stats.settled(records.length, false, now);
    const nowhere = { baseOffset: NO_OFFSET, appendTime: undefined };
    this.#news.push({ type: 'settled', records, error, topic, partition, ...nowhere });
  }
}
