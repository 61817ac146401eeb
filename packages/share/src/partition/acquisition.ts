import { type ErrorCode, type Hold, type Instant, MoldauError, pushAll, releaseAll } from '@moldau/core';
import {
  AbortedBatches,
  baseOffset,
  batchBytes,
  compressionOf,
  filterRecords,
  isControl,
  lastOffset,
  recordCountOf,
} from '@moldau/records';
import type { LogRead } from '@moldau/replication';
import type { AcquiredRange } from '../share-interface.ts';
import type { Delivered, Holder, RecordStates } from './record-states.ts';
import type { SharedLog } from './shared-log.ts';

/** What one fetch may still take. */
export interface Demand {
  readonly holder: Holder;
  readonly maxRecords: number;
  readonly isRecordLimit: boolean;
  readonly maxBytes: number;
  /** The response is still empty, so its first batch may exceed `maxBytes`. */
  readonly isFirst: boolean;
  /** Whether the broker has the memory for such a batch. If not, it is not acquired. */
  admitsOversized?(bytes: number): boolean;
}

const READ_BYTES = 128 * 1024;
/** Bounds the work of one acquisition among aborted transactions or scattered records. */
const READS_MAX = 64;
/** A smaller batch is sent whole, however few of its records are acquired. */
const TRIMMED_BYTES_MIN = 1024;

/**
 * One pass over the log that acquires records of one partition for one fetch. A share consumer cannot filter, so the
 * pass itself finishes markers, aborted batches and the gaps of compaction. It acquires only offsets that have records,
 * because each acquired offset costs a client an entry and one of its credits.
 */
export class Acquisition {
  readonly batches: Buffer[] = [];
  readonly ranges: AcquiredRange[] = [];
  readonly holds: Hold[] = [];
  bytes = 0;
  records = 0;
  /** The offset at which the pass stopped because the records are not in memory. */
  coldOffset: number | undefined;
  error: ErrorCode | undefined;
  /** Whether it acquires suspects and nothing else. */
  isIsolated = false;
  readonly #log: SharedLog;
  readonly #states: RecordStates;
  readonly #demand: Demand;
  readonly #now: Instant;
  #isFull = false;
  #setSize = 0;

  constructor(log: SharedLog, states: RecordStates, demand: Demand, now: Instant) {
    this.#log = log;
    this.#states = states;
    this.#demand = demand;
    this.#now = now;
  }

  /** Up to `setSize` suspects come first, unless they cannot be read now. */
  run(isReadCommitted: boolean, setSize: number): void {
    this.#setSize = setSize;
    this.isIsolated = setSize > 0;
    if (this.isIsolated) this.#pass(isReadCommitted);
    if (this.records > 0 || this.coldOffset !== undefined) return;
    this.isIsolated = false;
    this.#pass(isReadCommitted);
  }

  #pass(isReadCommitted: boolean): void {
    const end = this.#log.visibleEnd(isReadCommitted);
    let from = this.#next(0);
    for (let reads = 0; from !== undefined && from < end && reads < READS_MAX; reads++) {
      const read = this.#log.read(from, READ_BYTES, isReadCommitted);
      if (read.kind === 'cold') this.coldOffset = from;
      if (read.kind === 'error') this.error = read.error;
      // An old record that the object store does not give now must not hold up the local ones.
      if (this.#log.isRemote(from) && !(read.kind === 'served' && read.next > from)) {
        from = this.isIsolated ? undefined : this.#next(this.#log.localStartOffset);
        continue;
      }
      if (read.kind !== 'served') return;
      const { bytes } = this;
      const reached = this.#walk(read, from, Math.min(read.next, end));
      if (this.bytes > bytes) pushAll(this.holds, read.holds ?? []);
      else releaseAll(read.holds);
      // Only a lack of memory keeps the first batch out of a response. The fetch waits for it, and reads again.
      if (this.#isFull && this.#demand.isFirst && this.bytes === 0) read.putBack?.();
      from = reached > from ? this.#next(reached) : undefined;
    }
  }

  /** The next offset to acquire, or undefined if the pass is complete. */
  #next(from: number): number | undefined {
    if (this.#isFull || this.records >= this.#demand.maxRecords || this.#states.freeLocks <= 0) return undefined;
    if (!this.isIsolated) return this.#states.nextDeliverable(from);
    return this.records < this.#setSize ? this.#states.nextIsolated(from) : undefined;
  }

  /** Handles the batches of a read from `from` up to `end`. Returns the offset up to which it has done so. */
  #walk(read: Extract<LogRead, { kind: 'served' }>, from: number, end: number): number {
    const aborted = read.aborted?.length ? new AbortedBatches(read.aborted) : undefined;
    let cursor = from;
    for (const piece of read.batches)
      for (let at = 0; at < piece.length; at += batchBytes(piece, at)) {
        const first = Math.max(baseOffset(piece, at), cursor);
        const last = lastOffset(piece, at);
        const isAborted = aborted?.includes(piece, at);
        const hasRecords = !isAborted && !isControl(piece, at) && recordCountOf(piece, at) > 0;
        this.#states.skip(cursor, hasRecords ? first - 1 : last);
        if (hasRecords) this.#take(piece, at, first, last);
        cursor = last + 1;
        if ((this.#next(cursor) ?? end) >= end) return cursor;
      }
    this.#states.skip(cursor, end - 1);
    return Math.max(cursor, end);
  }

  #take(piece: Buffer, at: number, first: number, last: number): void {
    const { maxBytes, isFirst, admitsOversized } = this.#demand;
    if ((this.#next(first) ?? Number.POSITIVE_INFINITY) > last) return;
    const size = batchBytes(piece, at);
    this.#isFull = this.bytes + size > maxBytes && !(isFirst && this.bytes === 0 && (admitsOversized?.(size) ?? true));
    if (this.#isFull) return;
    const { records } = this;
    const batch = piece.subarray(at, at + size);
    const delivered: Delivered[] = [];
    let cursor = first;
    for (const { firstOffset, lastOffset } of this.#log.recordRanges(batch, first)) {
      this.#states.skip(cursor, firstOffset - 1);
      cursor = lastOffset + 1;
      pushAll(delivered, this.#acquire(firstOffset, lastOffset));
      if (this.#room <= 0) break;
    }
    this.#states.skip(cursor, (this.#log.recordRanges(batch, cursor).next().value?.firstOffset ?? last + 1) - 1);
    if (delivered.length === 0) return;
    const isMostlyOthers = (this.records - records) * 2 < recordCountOf(batch) && size >= TRIMMED_BYTES_MIN;
    this.#addBatch(isMostlyOthers && compressionOf(batch) === 'none' ? trimmed(batch, delivered) : batch);
  }

  /** The number of further records that the current batch may give. */
  get #room(): number {
    const { maxRecords, isRecordLimit } = this.#demand;
    const max = isRecordLimit ? maxRecords : Number.POSITIVE_INFINITY;
    return Math.min((this.isIsolated ? Math.min(max, this.#setSize) : max) - this.records, this.#states.freeLocks);
  }

  #acquire(first: number, last: number): Delivered[] {
    const { holder } = this.#demand;
    const delivered = this.isIsolated
      ? this.#states.acquireIsolated(first, last, { max: this.#room, setSize: this.#setSize }, holder, this.#now)
      : this.#states.acquire(first, last, this.#room, holder, this.#now);
    for (const range of delivered) this.#addRange(range);
    return delivered;
  }

  #addRange({ firstOffset, lastOffset, deliveryCount }: Delivered): void {
    const recordEpoch = this.#log.epochAt(firstOffset);
    const previous = this.ranges.at(-1);
    const continues =
      previous?.lastOffset === firstOffset - 1 &&
      previous.deliveryCount === deliveryCount &&
      previous.recordEpoch === recordEpoch;
    if (continues) this.ranges[this.ranges.length - 1] = { ...previous, lastOffset };
    else this.ranges.push({ firstOffset, lastOffset, deliveryCount, recordEpoch });
    this.records += lastOffset - firstOffset + 1;
  }

  /** Joins batches that are adjacent in memory, because each piece of a response costs a write. */
  #addBatch(batch: Buffer): void {
    const previous = this.batches.at(-1);
    this.bytes += batch.length;
    if (previous?.buffer !== batch.buffer || previous.byteOffset + previous.length !== batch.byteOffset)
      this.batches.push(batch);
    else
      this.batches[this.batches.length - 1] = Buffer.from(
        batch.buffer,
        previous.byteOffset,
        previous.length + batch.length,
      );
  }
}

/** The batch with only the delivered records, as compaction would leave it. */
function trimmed(batch: Buffer, delivered: readonly Delivered[]): Buffer {
  let index = 0;
  const isDelivered = (offset: number) => {
    while (index < delivered.length && delivered[index]!.lastOffset < offset) index++;
    return index < delivered.length && delivered[index]!.firstOffset <= offset;
  };
  try {
    const kept = filterRecords(batch, 0, isDelivered);
    return recordCountOf(kept) > 0 ? kept : batch;
  } catch (error) {
    // Older versions did not validate records. Send an unparsable batch whole, and let the consumer report it.
    if (error instanceof MoldauError) return batch;
    throw error;
  }
}
