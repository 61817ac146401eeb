import type { Instant, MoldauError, ProducerId, Timestamp } from '@moldau/core';
import { BatchBuilder, type BatchMemory, type Compression, decodeBatch, HEADER_BYTES } from '@moldau/records';
import type { AnyProducerRecord } from '../record.ts';
import { BatchCallbacks } from './batch-callbacks.ts';
import { type FlushGroup, type PendingRecord, sizeOf } from './pending-record.ts';
import type { SequenceRange } from './sequence-range.ts';

/** The producer id, epoch and base sequence with which a broker detects duplicates and gaps (KIP-98). */
export interface Sequence {
  readonly producerId: ProducerId;
  readonly epoch: number;
  readonly first: number;
}

export interface ProducerBatchOptions {
  readonly memory: BatchMemory;
  /** Keeps the original record objects, because a custom partitioner may have to see them again. */
  readonly keepsRecords: boolean;
}

/**
 * A record batch for one partition. Each record is encoded at once, so that its objects can be garbage-collected early.
 */
export class ProducerBatch {
  /**
   * The index of its first record among all records of the partition. Batches keep this order through retries and
   * splits.
   */
  readonly ordinal: number;
  readonly callbacks = new BatchCallbacks();
  readonly flushGroup: FlushGroup;
  readonly acceptedAt: Instant;
  /** Record timestamps are encoded as deltas from this one. */
  readonly baseTimestamp: Timestamp;
  /** The estimated size: the header plus `sizeOf` each record. */
  bytes = HEADER_BYTES;
  /**
   * Set when the batch is first sent. It is cleared if the batch turns out not to be in the log and needs a new one.
   */
  sequence: Sequence | undefined;
  /** How often the batch was sent. A response to an earlier attempt is ignored. */
  attempts = 0;
  /** The reason for the last retry or delay. */
  lastError: MoldauError | undefined;
  #probe: ProducerBatch | undefined;
  /** The attempts up to this one had another sequence number or carried another probe. */
  #attemptsBefore = 0;
  /** How many of the later attempts are known not to have been appended. */
  #rejections = 0;
  readonly #topic: string;
  readonly #options: ProducerBatchOptions;
  readonly #builder: BatchBuilder;
  #encoded: Buffer | undefined;

  /** `expectedBytes` is the size to allocate up front. */
  constructor(ordinal: number, first: PendingRecord, options: ProducerBatchOptions, expectedBytes = 0) {
    this.ordinal = ordinal;
    this.flushGroup = first.flushGroup;
    this.acceptedAt = first.acceptedAt;
    this.baseTimestamp = first.timestamp;
    this.#topic = first.record.topic;
    this.#options = options;
    const bytes = Math.max(expectedBytes, HEADER_BYTES + first.bytes);
    this.#builder = new BatchBuilder(first.timestamp, bytes, options.memory);
    this.add(first);
  }

  /** The number of records. */
  get length(): number {
    return this.callbacks.length;
  }

  add(taken: PendingRecord): void {
    this.#builder.add(taken.record, taken.timestamp, this.length);
    this.callbacks.add(taken, this.#options.keepsRecords);
    this.bytes += taken.bytes;
  }

  setSequence(sequence: Sequence | undefined): void {
    this.sequence = sequence;
    this.#encoded = undefined;
    this.setProbe(undefined);
  }

  /** A part of this batch that a `SequenceFence` sends instead of the whole. */
  get probe(): ProducerBatch | undefined {
    return this.#probe;
  }

  /** Changes what the next attempts carry, so `hasUnknownAttempt` disregards the earlier ones. */
  setProbe(probe: ProducerBatch | undefined): void {
    this.#probe = probe;
    this.#attemptsBefore = this.attempts;
    this.#rejections = 0;
  }

  get range(): SequenceRange | undefined {
    return this.sequence && { first: this.sequence.first, length: this.length };
  }

  /** Whether an attempt to send the batch, or its current probe, was or may still be appended. */
  get hasUnknownAttempt(): boolean {
    return this.sequence !== undefined && this.attempts - this.#attemptsBefore > this.#rejections;
  }

  /** Records that the broker rejected an attempt, or never received it. */
  noteRejection(attempt: number): void {
    if (attempt > this.#attemptsBefore) this.#rejections++;
  }

  /** The encoded batch. It is cached until the sequence changes. */
  encode(compression: Compression, transactional: boolean): Buffer {
    if (this.#probe !== undefined) return this.#probe.encode(compression, transactional);
    const { sequence } = this;
    this.#encoded ??= this.#builder.seal({
      compression,
      ...(sequence && {
        producerId: sequence.producerId,
        producerEpoch: sequence.epoch,
        transactional,
        baseSequence: sequence.first,
      }),
    });
    return this.#encoded;
  }

  /**
   * Returns the memory of an acknowledged batch to the pool, but only if it was sent once. After a retry, a stalled
   * socket may still hold the earlier attempt, which refers to the same memory.
   */
  releaseMemory(): void {
    if (this.attempts === 1) this.#builder.release();
  }

  /** Decodes the records, so that they can be put into other batches. */
  toRecords(): PendingRecord[] {
    const contents = decodeBatch(this.#builder.seal({}));
    const records: PendingRecord[] = [];
    let bytesLeft = this.bytes - HEADER_BYTES;
    this.callbacks.forEach(({ listener, acceptedAt, origin }, index, token) => {
      const { key, value, headers, timestamp } = contents[index]!;
      const decoded = {
        topic: this.#topic,
        key,
        value,
        headers,
        ...(origin !== undefined && { partition: origin as number }),
      };
      const record = this.#options.keepsRecords ? (origin as AnyProducerRecord) : decoded;
      // The last record takes the remainder, so that the sizes add up to what was charged against `buffer.memory`.
      const bytes = index === contents.length - 1 ? bytesLeft : sizeOf(decoded);
      bytesLeft -= bytes;
      records.push({ record, listener, token, timestamp, bytes, acceptedAt, flushGroup: this.flushGroup });
    });
    return records;
  }

  /** Splits a batch that is too large or contains an invalid record. Repeated splitting isolates that record. */
  split(): ProducerBatch[] {
    const records = this.toRecords();
    const middle = records.length >> 1;
    return [this.part(records, 0, middle), this.part(records, middle, records.length)];
  }

  /** A new batch with some of `records`, which are the result of `toRecords`. */
  part(records: readonly PendingRecord[], from: number, to: number): ProducerBatch {
    const batch = new ProducerBatch(this.ordinal + from, records[from]!, this.#options);
    for (const record of records.slice(from + 1, to)) batch.add(record);
    return batch;
  }
}
