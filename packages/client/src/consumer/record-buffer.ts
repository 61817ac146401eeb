import { type Instant, MoldauError, type Offset, unpooledCopy } from '@moldau/core';
import {
  type AbortedBatches,
  baseOffset,
  batchBytes,
  checkBatch,
  compressionOf,
  decodeRecords,
  isControl,
  leaderEpochOf,
  nextOffset,
  recordCountOf,
} from '@moldau/records';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import type { DecodedMemory, MemoryBudget } from './memory-budget.ts';
import { allocationOf, forbidTransfer, memoryBytesOf } from './record-memory.ts';

interface Chunk {
  readonly bytes: Buffer;
  readonly aborted: Pick<AbortedBatches, 'includes'> | undefined;
}

interface DecodedBatch extends DecodedMemory {
  readonly baseOffset: number;
  readonly nextOffset: number;
  readonly leaderEpoch: number;
  readonly isHidden: boolean;
}

/** The bytes that may still be taken. Taking a record lowers them, perhaps below zero. */
export interface Allowance {
  bytes: number;
}

/** Batches that fill less than this fraction of their response's memory are copied out of it. */
const COPY_BELOW_FRACTION = 1 / 32;

/**
 * The fetched batches of one partition. Each is decoded only when its records are taken, and when the budget has room for
 * it. So a buffer that is not empty may still have no records to give.
 */
export class RecordBuffer {
  /** The leader epoch of the batch from which the last record was taken. Undefined if none was taken since `clear`. */
  takenEpoch: number | undefined;
  /** When its last decoded batch was first found to keep other partitions from decoding. */
  blocksSince: Instant | undefined;
  readonly #partition: TopicPartition;
  readonly #budget: MemoryBudget | undefined;
  readonly #chunks: Chunk[] = [];
  /** Where the next batch begins in the first chunk. */
  #at = 0;
  #bytes = 0;
  /** The decoded batches that the position has not passed yet. */
  readonly #decoded: DecodedBatch[] = [];
  /** The records of the last decoded batch, after any earlier ones that `peek` has seen. */
  #records: ConsumerRecord[] = [];
  #next = 0;
  #end = 0;

  constructor(partition: TopicPartition, budget?: MemoryBudget) {
    this.#partition = partition;
    this.#budget = budget;
  }

  /** The size of the batches that are not decoded yet. */
  get bytes(): number {
    return this.#bytes;
  }

  get isEmpty(): boolean {
    return this.#bytes === 0 && this.#next === this.#records.length;
  }

  get hasDecoded(): boolean {
    return this.#decoded.length > 0;
  }

  /** Appends the next complete batches of the log. `aborted` identifies those of aborted transactions. */
  add(batches: Buffer, aborted?: AbortedBatches): void {
    const bytes = batches.length < batches.buffer.byteLength * COPY_BELOW_FRACTION ? copyOf(batches) : batches;
    forbidTransfer(bytes.buffer);
    this.#chunks.push({ bytes, aborted });
    this.#bytes += batches.length;
    this.#budget?.fetched.hold(bytes.buffer);
  }

  clear(): void {
    for (const { bytes } of this.#chunks.splice(0)) this.#budget?.fetched.release(bytes.buffer);
    for (const batch of this.#decoded.splice(0)) this.#budget?.releaseDecoded(batch);
    this.#budget?.stopWaiting(this);
    this.takenEpoch = undefined;
    this.#records = [];
    this.#at = this.#bytes = this.#next = this.#end = 0;
  }

  /** Frees the decoded batches, and keeps their fetched bytes. The next `take` decodes them again. */
  dropDecoded(): void {
    const [first] = this.#chunks;
    if (first !== undefined) this.#chunks[0] = { ...first, bytes: first.bytes.subarray(this.#at) };
    for (const batch of this.#decoded.splice(0).reverse()) {
      const { fetched, isHidden } = batch;
      // `AbortedBatches` has moved past this batch, so it cannot be queried again.
      this.#chunks.unshift({ bytes: fetched, aborted: { includes: () => isHidden } });
      this.#bytes += fetched.length;
      this.#budget?.fetched.hold(fetched.buffer);
      this.#budget?.releaseDecoded(batch);
    }
    this.#records = [];
    this.#at = this.#next = this.#end = 0;
  }

  /**
   * Moves the records from `position` on to `into`, until it has `maxRecords` or they have used the allowance. Returns the
   * new position. Throws CORRUPT_MESSAGE or UNSUPPORTED_COMPRESSION_TYPE.
   */
  take(position: Offset, maxRecords: number, into: ConsumerRecord[], allowance?: Allowance): Offset {
    const before = into.length;
    const left = allowance ?? { bytes: Number.POSITIVE_INFINITY };
    let next = position;
    for (;;) {
      while (this.#next < this.#records.length) {
        if (into.length >= maxRecords || left.bytes <= 0) return this.#passed(next);
        const record = this.#records[this.#next++]!;
        // A batch may begin before the fetch offset.
        if (record.offset < next) continue;
        into.push(record);
        left.bytes -= memoryBytesOf(record);
        next = (record.offset + 1) as Offset;
      }
      this.#records = [];
      this.#next = 0;
      // Compaction may have removed the last records of the batch.
      next = this.#passed(Math.max(next, this.#end) as Offset);
      if (into.length >= maxRecords || left.bytes <= 0 || !this.#mayDecode()) return next;
      try {
        this.#decodeNextBatch();
      } catch (error) {
        if (into.length === before) throw error;
        return next; // Deliver the records before the bad batch. The next call throws.
      }
    }
  }

  /** Frees the decoded batches below the position, and returns it. */
  #passed(position: Offset): Offset {
    for (let batch = this.#decoded[0]; batch !== undefined && batch.baseOffset < position; batch = this.#decoded[0]) {
      this.takenEpoch = batch.leaderEpoch;
      if (batch.nextOffset > position) break;
      this.#decoded.shift();
      this.#budget?.releaseDecoded(batch);
    }
    return position;
  }

  #mayDecode(): boolean {
    return this.#bytes > 0 && (this.#budget?.mayDecode(this) ?? true);
  }

  /** Returns the records that `take` would move, and leaves them in the buffer. It stops before a corrupt batch. */
  peek(position: Offset, maxRecords: number): ConsumerRecord[] {
    for (;;) {
      while (this.#next < this.#records.length && this.#records[this.#next]!.offset < position) this.#next++;
      const ahead = this.#records.slice(this.#next, this.#next + maxRecords);
      if (ahead.length === maxRecords || !this.#mayDecode()) return ahead;
      try {
        this.#decodeNextBatch();
      } catch {
        return ahead; // `take` throws the error when it reaches that batch.
      }
      if (ahead.length > 0) this.#records = ahead.concat(this.#records);
    }
  }

  #decodeNextBatch(): void {
    const { topic, partition } = this.#partition;
    const [{ bytes: chunk, aborted }] = this.#chunks as [Chunk];
    const at = this.#at;
    const fault = checkBatch(chunk, at, chunk.length);
    if (fault !== undefined) throw new MoldauError('CORRUPT_MESSAGE', `${topic}-${partition} (${fault.reason})`);
    const isHidden = aborted?.includes(chunk, at) || isControl(chunk, at);
    this.#records = isHidden ? [] : this.#decode(chunk, at);
    this.#next = 0;
    this.#end = nextOffset(chunk, at);
    this.#hold(chunk, at, isHidden);
    this.#bytes -= batchBytes(chunk, at);
    this.#at += batchBytes(chunk, at);
    if (this.#at < chunk.length) return;
    this.#chunks.shift();
    this.#at = 0;
    this.#budget?.fetched.release(chunk.buffer);
  }

  /** Charges the batch that was just decoded to the budget. */
  #hold(chunk: Buffer, at: number, isHidden: boolean): void {
    const withBytes = this.#records.find((record) => allocationOf(record) !== undefined);
    const batch = {
      fetched: chunk.subarray(at, at + batchBytes(chunk, at)),
      decompressed: withBytes && compressionOf(chunk, at) !== 'none' ? allocationOf(withBytes) : undefined,
      isHidden,
      count: this.#records.length,
      baseOffset: baseOffset(chunk, at),
      nextOffset: this.#end,
      leaderEpoch: leaderEpochOf(chunk, at),
    };
    if (batch.decompressed !== undefined) forbidTransfer(batch.decompressed);
    this.#decoded.push(batch);
    this.blocksSince = undefined;
    this.#budget?.holdDecoded(batch);
    this.#budget?.stopWaiting(this);
  }

  /** Decodes a batch. If it is malformed, the error names the next offset, so that the application can seek past it. */
  #decode(chunk: Buffer, at: number): ConsumerRecord[] {
    const { topic, partition } = this.#partition;
    const leaderEpoch = leaderEpochOf(chunk, at);
    const end = nextOffset(chunk, at);
    let lowest = baseOffset(chunk, at);
    // A producer may have written wrong offset deltas. Unless compaction has left gaps, the order alone determines the offsets.
    const hasGaps = recordCountOf(chunk, at) !== end - lowest;
    try {
      return decodeRecords(chunk, at, (declared, timestamp, key, value, headers) => {
        const offset = hasGaps ? declared : lowest;
        if (offset < lowest || offset >= end)
          throw new Error(
            `a fetched record has the invalid offset ${offset}, which is out of order or outside its batch`,
          );
        lowest = (offset + 1) as Offset;
        return { topic, partition, offset, timestamp, leaderEpoch, key, value, headers };
      });
    } catch (cause) {
      // The records are valid, but this client lacks the codec.
      if (cause instanceof MoldauError && cause.error === 'UNSUPPORTED_COMPRESSION_TYPE') throw cause;
      const what = `${topic}-${partition} at offset ${baseOffset(chunk, at)} (${(cause as Error).message})`;
      const hint = `to skip this batch, seek to offset ${nextOffset(chunk, at)}`;
      throw new MoldauError('CORRUPT_MESSAGE', what, { hint, cause });
    }
  }
}

/**
 * Copies batches out of a response. Keys and values are views of their batch's memory, so an application that keeps a
 * few records would otherwise keep the whole response in memory.
 */
function copyOf(batches: Buffer): Buffer {
  return unpooledCopy(batches);
}
