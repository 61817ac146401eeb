import type { Instant, MoldauError, ProducerId, Timestamp } from '@moldau/core';
import { BatchBuilder, type BatchMemory, type Compression, decodeBatch, HEADER_BYTES } from '@moldau/records';
import type { AnyProducerRecord } from '../record.ts';
import { BatchCallbacks } from './batch-callbacks.ts';
import { type Generation, type PendingRecord, sizeOf } from './pending-record.ts';

/** What tells a broker who sends and what comes next (KIP-98). */
export interface Sequence {
  readonly producerId: ProducerId;
  readonly epoch: number;
  readonly first: number;
}

export interface ProducerBatchOptions {
  readonly memory: BatchMemory;
  /** A partitioner of the user's may have to see them again, as they were given. */
  readonly keepsRecords: boolean;
}

/** Records of one partition that travel together. Each is written into it at once, so that its objects die young. */
export class ProducerBatch {
  /** Place of its first record among all of the partition: batches keep this order whatever happens to them. */
  readonly ordinal: number;
  readonly notes = new BatchCallbacks();
  readonly generation: Generation;
  readonly takenAt: Instant;
  /** The times of its records are written as distances from this one. */
  readonly baseTimestamp: Timestamp;
  /** As `sizeOf` counts its records, and the header. */
  bytes = HEADER_BYTES;
  /** From its first journey on, unless a broker said that it never came. */
  sequence: Sequence | undefined;
  /** Journeys so far. An answer to an earlier one is void. */
  attempts = 0;
  /** Why it was sent again last. */
  problem: MoldauError | undefined;
  readonly #topic: string;
  readonly #options: ProducerBatchOptions;
  readonly #builder: BatchBuilder;
  #encoded: Buffer | undefined;

  /** `expectedBytes`: what it will probably grow to. */
  constructor(ordinal: number, first: PendingRecord, options: ProducerBatchOptions, expectedBytes = 0) {
    this.ordinal = ordinal;
    this.generation = first.generation;
    this.takenAt = first.takenAt;
    this.baseTimestamp = first.timestamp;
    this.#topic = first.record.topic;
    this.#options = options;
    const bytes = Math.max(expectedBytes, HEADER_BYTES + first.bytes);
    this.#builder = new BatchBuilder(first.timestamp, bytes, options.memory);
    this.add(first);
  }

  /** Records in it. */
  get length(): number {
    return this.notes.length;
  }

  add(taken: PendingRecord): void {
    this.#builder.add(taken.record, taken.timestamp, this.length);
    this.notes.add(taken, this.#options.keepsRecords);
    this.bytes += taken.bytes;
  }

  number(sequence: Sequence | undefined): void {
    this.sequence = sequence;
    this.#encoded = undefined;
  }

  /** The batch as it travels; the same bytes each time until it is numbered anew. */
  encode(compression: Compression, transactional: boolean): Buffer {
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
   * A broker has acknowledged it. After a single journey no socket reads its memory any more, and another batch may have that.
   * An earlier journey may still wait in a connection that stands still.
   */
  arrived(): void {
    if (this.attempts === 1) this.#builder.release();
  }

  /** Its records, for other batches. */
  takeApart(): PendingRecord[] {
    const contents = decodeBatch(this.#builder.seal({}));
    const records: PendingRecord[] = [];
    let bytesLeft = this.bytes - HEADER_BYTES;
    this.notes.forEach(({ listener, takenAt, origin }, index, token) => {
      const { key, value, headers, timestamp } = contents[index]!;
      const likeness = {
        topic: this.#topic,
        key,
        value,
        headers,
        ...(origin !== undefined && { partition: origin as number }),
      };
      const record = this.#options.keepsRecords ? (origin as AnyProducerRecord) : likeness;
      // The sum must be what the buffer has counted, though a record was changed after that.
      const bytes = index === contents.length - 1 ? bytesLeft : sizeOf(likeness);
      bytesLeft -= bytes;
      records.push({ record, listener, token, timestamp, bytes, takenAt, generation: this.generation });
    });
    return records;
  }

  /** For a batch that is too large, or that hides a record the broker refuses: in the end it stands alone. */
  halves(): ProducerBatch[] {
    const records = this.takeApart();
    const middle = records.length >> 1;
    const part = (from: number, to: number) => {
      const batch = new ProducerBatch(this.ordinal + from, records[from]!, this.#options);
      for (const record of records.slice(from + 1, to)) batch.add(record);
      return batch;
    };
    return [part(0, middle), part(middle, records.length)];
  }
}
