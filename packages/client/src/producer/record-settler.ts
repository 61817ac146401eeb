import { type Instant, type MoldauError, NO_OFFSET, type Offset, type Timestamp } from '@moldau/core';
import { BatchCallbacks } from './batch-callbacks.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { FlushGroup, PendingRecord } from './pending-record.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type { ProducerEffect, Settled } from './producer-contract.ts';
import { ProducerStats } from './producer-stats.ts';
import type { RecordAccumulator } from './record-accumulator.ts';
import type { TopicQueue } from './topic-queue.ts';

/** Frees the buffer space of acknowledged and failed records, and holds their results until callbacks may run. */
export class RecordSettler {
  readonly stats = new ProducerStats();
  readonly #accumulator: RecordAccumulator;
  #results: Settled[] = [];
  readonly #flushes: FlushGroup[] = [];

  constructor(accumulator: RecordAccumulator) {
    this.#accumulator = accumulator;
  }

  get hasResults(): boolean {
    return this.#results.length > 0;
  }

  /**
   * Starts a flush. `takeEffects` returns `flushed` once every record accepted so far is acknowledged or has failed.
   */
  flush(): void {
    this.#flushes.push(this.#accumulator.flushGroup);
    this.#accumulator.flushGroup = { open: 0 };
  }

  acknowledged(partition: PartitionQueue, batch: ProducerBatch, baseOffset: Offset, appendTime: number, now: Instant) {
    partition.acknowledged(batch);
    this.stats.settled(batch.length, true, now);
    this.#accumulator.releaseBatch(batch);
    this.#results.push({
      type: 'settled',
      records: batch.callbacks,
      error: undefined,
      topic: partition.topic,
      partition: partition.partition,
      baseOffset,
      appendTime: appendTime < 0 ? undefined : (appendTime as Timestamp),
    });
  }

  fail(partition: PartitionQueue, batch: ProducerBatch, error: MoldauError, now: Instant): void {
    partition.remove(batch);
    this.#accumulator.releaseBatch(batch);
    this.#failed(batch.callbacks, partition.topic, partition.partition, error, now);
  }

  /** Fails a record that is in no batch. */
  reject(record: PendingRecord, error: MoldauError, now: Instant): void {
    this.#accumulator.release(record);
    const callbacks = new BatchCallbacks();
    callbacks.add(record);
    this.#failed(callbacks, record.record.topic, record.record.partition ?? -1, error, now);
  }

  /** Fails all records of a topic, with one result for the unbatched records and one for each batch. */
  failTopic({ name, awaitingPartition, blocked, partitions }: TopicQueue, error: MoldauError, now: Instant): void {
    const waiting = new BatchCallbacks();
    for (
      let record = awaitingPartition.shift() ?? blocked.shift();
      record;
      record = awaitingPartition.shift() ?? blocked.shift()
    ) {
      this.#accumulator.release(record);
      waiting.add(record);
    }
    if (waiting.length > 0) this.#failed(waiting, name, -1, error, now);
    for (const partition of partitions)
      for (let batch = partition.oldest; batch !== undefined; batch = partition.oldest)
        this.fail(partition, batch, error, now);
  }

  /** The effects to report to the application, in order. */
  takeEffects(): ProducerEffect[] {
    const effects: ProducerEffect[] = this.#results;
    this.#results = [];
    while (this.#flushes[0]?.open === 0) {
      this.#flushes.shift();
      effects.push({ type: 'flushed' });
    }
    if (this.#accumulator.findRoom()) effects.push({ type: 'room' });
    return effects;
  }

  #failed(records: BatchCallbacks, topic: string, partition: number, error: MoldauError, now: Instant): void {
    this.stats.settled(records.length, false, now);
    const noPosition = { baseOffset: NO_OFFSET, appendTime: undefined };
    this.#results.push({ type: 'settled', records, error, topic, partition, ...noPosition });
  }
}
