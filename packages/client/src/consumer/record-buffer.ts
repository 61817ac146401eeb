import { MoldauError, type Offset } from '@moldau/core';
import {
  type AbortedBatches,
  baseOffset,
  batchBytes,
  checkBatch,
  decodeRecords,
  isControl,
  leaderEpochOf,
  nextOffset,
  recordCountOf,
} from '@moldau/records';
import type { ConsumerRecord, TopicPartition } from '../record.ts';

interface Chunk {
  readonly bytes: Buffer;
  readonly aborted: AbortedBatches | undefined;
}

/** What is a smaller part of the memory it came in is copied out of that. */
const PART_MIN = 1 / 32;

/** Fetched batches of one partition, unpacked one at a time when somebody takes their records. */
export class RecordBuffer {
  readonly #place: TopicPartition;
  readonly #chunks: Chunk[] = [];
  /** Where the next batch begins in the first chunk. */
  #at = 0;
  #bytes = 0;
  /** Of the batch unpacked last. */
  #records: ConsumerRecord[] = [];
  #next = 0;
  #end = 0;

  constructor(place: TopicPartition) {
    this.#place = place;
  }

  /** Fetched and not yet unpacked. */
  get bytes(): number {
    return this.#bytes;
  }

  get isEmpty(): boolean {
    return this.#bytes === 0 && this.#next === this.#records.length;
  }

  /** Whole batches, the next ones of the log, and which of them nobody should see. */
  add(batches: Buffer, aborted?: AbortedBatches): void {
    const bytes = batches.length < batches.buffer.byteLength * PART_MIN ? alone(batches) : batches;
    this.#chunks.push({ bytes, aborted });
    this.#bytes += batches.length;
  }

  clear(): void {
    this.#chunks.length = 0;
    this.#records = [];
    this.#at = this.#bytes = this.#next = this.#end = 0;
  }

  /** Moves records from `position` on to `into` until that holds `full`; answers where to go on. Throws as `decompress` does. */
  take(position: Offset, full: number, into: ConsumerRecord[]): Offset {
    const before = into.length;
    let next = position;
    for (;;) {
      while (this.#next < this.#records.length) {
        if (into.length >= full) return next;
        const record = this.#records[this.#next++]!;
        // A batch may begin before the offset asked for.
        if (record.offset < next) continue;
        into.push(record);
        next = (record.offset + 1) as Offset;
      }
      // What compaction took from the end of a batch left no record.
      next = Math.max(next, this.#end) as Offset;
      if (into.length >= full || this.#bytes === 0) return next;
      try {
        this.#unpack();
      } catch (error) {
        if (into.length === before) throw error;
        return next; // what was moved counts, and the next call throws
      }
    }
  }

  #unpack(): void {
    const { topic, partition } = this.#place;
    const [{ bytes: chunk, aborted }] = this.#chunks as [Chunk];
    const at = this.#at;
    const fault = checkBatch(chunk, at, chunk.length);
    if (fault !== undefined) throw new MoldauError('CORRUPT_MESSAGE', `${topic}-${partition} (${fault.reason})`);
    const isHidden = aborted?.includes(chunk, at) || isControl(chunk, at);
    this.#records = isHidden ? [] : this.#decode(chunk, at);
    this.#next = 0;
    this.#end = nextOffset(chunk, at);
    this.#bytes -= batchBytes(chunk, at);
    this.#at += batchBytes(chunk, at);
    if (this.#at < chunk.length) return;
    this.#chunks.shift();
    this.#at = 0;
  }

  /** Brokers do not look inside: what a producer compressed badly is found here, and must be named to be passed by. */
  #decode(chunk: Buffer, at: number): ConsumerRecord[] {
    const { topic, partition } = this.#place;
    const leaderEpoch = leaderEpochOf(chunk, at);
    const end = nextOffset(chunk, at);
    let lowest = baseOffset(chunk, at);
    // A producer may have written wrong offset deltas. Unless compaction has left gaps, the order alone determines the offsets.
    const hasGaps = recordCountOf(chunk, at) !== end - lowest;
    try {
      return decodeRecords(chunk, at, (declared, timestamp, key, value, headers) => {
        const offset = hasGaps ? declared : lowest;
        if (offset < lowest || offset >= end) throw new Error(`a record has the invalid offset ${offset}`);
        lowest = (offset + 1) as Offset;
        return { topic, partition, offset, timestamp, leaderEpoch, key, value, headers };
      });
    } catch (cause) {
      // Nothing is wrong with the records.
      if (cause instanceof MoldauError && cause.error === 'UNSUPPORTED_COMPRESSION_TYPE') throw cause;
      const what = `${topic}-${partition} at offset ${baseOffset(chunk, at)} (${(cause as Error).message})`;
      const hint = `the next offset that may be read is ${nextOffset(chunk, at)}`;
      throw new MoldauError('CORRUPT_MESSAGE', what, { hint, cause });
    }
  }
}

/** Keys and values are views of what was fetched: who keeps a few would keep all that came with them. */
function alone(batches: Buffer): Buffer {
  const copy = Buffer.allocUnsafeSlow(batches.length); // not from the pool, which is shared too
  batches.copy(copy);
  return copy;
}
