import type { FileHandle, Offset, Timestamp, Yield } from '@moldau/core';
import { batchBytes, HEADER_BYTES, lastOffset, maxTimestamp, nextOffset, recordCountOf } from '@moldau/records';
import { type AbortedTransaction, TransactionIndex } from '../producers/transaction-index.ts';
import { OFFSET_ENTRY_BYTES, OffsetIndex } from './offset-index.ts';
import { fdatasync, type OpenFile } from './open-files.ts';
import { type BatchVisitor, readAt, scanBatches } from './scan-batches.ts';
import { TIME_ENTRY_BYTES, type TimeEntry, TimeIndex } from './time-index.ts';

/** The topic settings that decide when a segment rolls and how densely it is indexed. */
export interface SegmentLimits {
  readonly 'segment.bytes': number;
  readonly 'segment.ms': number;
  readonly 'segment.index.bytes': number;
  readonly 'index.interval.bytes': number;
}

export interface SegmentIndexes {
  readonly offsets: OffsetIndex;
  readonly times: TimeIndex;
  /** Whether `times` was truncated, so its last entry may not have the largest timestamp of the remaining batches. */
  readonly isTruncated: boolean;
}

/** Indexes store offsets relative to the segment's base offset, as int32. */
export const SEGMENT_OFFSETS_MAX = 2 ** 31;
/** How far to check beyond the last time index entry. Checking the whole segment would block its log for seconds. */
const LOOK_AHEAD_BYTES = 1024 * 1024;

/** One segment file with its indexes. Only the newest segment of a log, the active one, is appended to. */
export class LogSegment {
  readonly baseOffset: Offset;
  /** The segment's `.log` file. A truncation may replace it with a copy; see `truncateSegmentFile`. */
  file: OpenFile;
  /** The size of the complete batches in the file. */
  bytes = 0;
  /** The offset after the last batch. */
  nextOffset: Offset;
  offsets = new OffsetIndex();
  times = new TimeIndex();
  /**
   * Whether the indexes are in memory. Those of closed segments are loaded on demand and may be evicted at any time.
   */
  indexed = true;
  /** The largest record timestamp, or -1 if no record has one. */
  maxTimestamp = -1 as Timestamp;
  /** False until the time index has been loaded once. Until then the timestamps of this segment are unknown. */
  timesKnown = true;
  #maxTimestampOffset = 0;
  /** The first batch's largest timestamp, from which `segment.ms` counts. If it is -1, `#since` is used instead. */
  #firstTimestamp = -1;
  #bytesSinceEntry = 0;
  /** An open handle of the file, set while it has unflushed writes, so that it is not closed before the flush. */
  unflushed: FileHandle | undefined;
  /** The offset and position at which the last read ended. The next read probably starts there. */
  lastRead: { readonly next: Offset; readonly end: number } | undefined;
  /** How many bytes of the segment its index files cover, or -1 if the files cannot be trusted. */
  indexedBytesSaved = 0;
  /** `indexedBytesSaved` already counts on these saves, but they can still fail. */
  runningSaves = 0;
  /** The index of the transactions aborted in this segment, or undefined while it is not in memory. */
  aborted: TransactionIndex | undefined = new TransactionIndex();
  #earliestAborted: Offset | undefined;
  /** Whether the warning that future timestamps retain this segment has been logged. */
  isReported = false;
  /** When this process created the segment or found it on disk. */
  readonly #since: Timestamp;

  constructor(baseOffset: Offset, file: OpenFile, since: Timestamp) {
    this.#since = since;
    this.baseOffset = baseOffset;
    this.nextOffset = baseOffset;
    this.file = file;
  }

  /** Whether the batches fit after `pendingBytes` that are not written yet. If not, the log must roll. */
  hasRoomFor(batches: Buffer, next: Offset, pendingBytes: number, limits: SegmentLimits, now: Timestamp): boolean {
    const bytes = this.bytes + pendingBytes;
    if (next - this.baseOffset > SEGMENT_OFFSETS_MAX) return false;
    if (bytes === 0) return true;
    if (bytes + batches.length > limits['segment.bytes']) return false;
    if (this.offsets.count >= Math.floor(limits['segment.index.bytes'] / OFFSET_ENTRY_BYTES)) return false;
    if (this.times.count >= Math.floor(limits['segment.index.bytes'] / TIME_ENTRY_BYTES)) return false;
    if (this.aborted !== undefined && this.aborted.bytes >= limits['segment.index.bytes']) return false;
    const age = this.#firstTimestamp < 0 ? now - this.#since : maxTimestamp(batches) - this.#firstTimestamp;
    return age <= limits['segment.ms'];
  }

  /** The largest timestamp of the first batch, or -1 if there is none. Valid only if `timesKnown`. */
  get firstTimestamp(): Timestamp {
    return this.#firstTimestamp as Timestamp;
  }

  /** Whether the indexes in memory are newer than their files. */
  get hasNewIndexes(): boolean {
    return this.indexed && this.indexedBytesSaved !== this.bytes;
  }

  get areIndexesSaved(): boolean {
    return this.indexedBytesSaved === this.bytes && this.runningSaves === 0;
  }

  get indexBytes(): number {
    return this.offsets.count * OFFSET_ENTRY_BYTES + this.times.count * TIME_ENTRY_BYTES;
  }

  /** The lowest first offset of the transactions aborted in this segment, or undefined if it is not known yet. */
  get earliestAborted(): Offset | undefined {
    return this.aborted?.earliest ?? this.#earliestAborted;
  }

  /** The indexes may have been saved since the marker was written, so the segment's size does not show this change. */
  addAborted(transaction: AbortedTransaction): void {
    this.aborted?.add(transaction);
    this.indexedBytesSaved = -1;
  }

  /** Takes the index from its file. If that is missing or corrupt, `earliestAborted` is unknown until a rebuild. */
  adoptAborted(aborted: TransactionIndex | undefined): void {
    aborted?.truncate(this.nextOffset); // The file may list markers that the segment has lost.
    this.aborted = aborted;
    this.#earliestAborted = undefined;
  }

  unloadIndexes(): void {
    if (!this.areIndexesSaved) return;
    this.offsets = new OffsetIndex();
    this.times = new TimeIndex();
    this.indexed = false;
  }

  unloadTransactionIndex(): void {
    if (!this.areIndexesSaved) return;
    this.#earliestAborted = this.earliestAborted;
    this.aborted = undefined;
  }

  /** Records that the whole file is durable, so that it may be closed while idle. */
  markFlushed(): void {
    if (this.unflushed === undefined) return;
    this.unflushed = undefined;
    this.file.release();
  }

  /** Updates the size and indexes for batches that were written to the end of the file. */
  append(batches: Buffer, intervalBytes: number): void {
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) this.addBatch(batches, at, intervalBytes);
  }

  addBatch(batch: Buffer, at: number, intervalBytes: number): void {
    const relativeOffset = lastOffset(batch, at) - this.baseOffset;
    const newest = maxTimestamp(batch, at);
    if (this.bytes === 0) this.#firstTimestamp = newest;
    // Ignore empty batches, which compaction keeps only for their producer state.
    if (newest > this.maxTimestamp && recordCountOf(batch, at) > 0) {
      this.maxTimestamp = newest;
      this.#maxTimestampOffset = relativeOffset;
    }
    if (this.#bytesSinceEntry > intervalBytes) {
      this.offsets.add(relativeOffset, this.bytes);
      this.times.add(this.maxTimestamp, this.#maxTimestampOffset);
      this.#bytesSinceEntry = 0;
    }
    const size = batchBytes(batch, at);
    this.bytes += size;
    this.#bytesSinceEntry += size;
    this.nextOffset = nextOffset(batch, at);
  }

  /** Adds the largest timestamp as the last time index entry, as Kafka does when it rolls a segment. */
  completeTimeIndex(): void {
    if (this.maxTimestamp >= 0) this.times.add(this.maxTimestamp, this.#maxTimestampOffset);
  }

  /** The contents of the `.index` and `.timeindex` files. */
  encodeIndexes(): Buffer[] {
    this.completeTimeIndex();
    return [this.offsets.encode(), this.times.encode()];
  }

  /**
   * Computes the state of this segment up to offset `upTo` in a file of `fileBytes`, and returns it as a new object.
   * The scan starts at the last entry of `indexes`. If they are missing or do not match the file, it rebuilds them from
   * the whole segment and `isValid` is false.
   */
  async scanIndexes(
    indexes: SegmentIndexes | undefined,
    range: { readonly upTo: Offset; readonly fileBytes: number },
    intervalBytes: number,
    pause: Yield,
  ): Promise<{ readonly segment: LogSegment; readonly isValid: boolean }> {
    return await this.file.use(async (file) => {
      const first = await readAt(file, 0, Math.min(HEADER_BYTES, range.fileBytes));
      if (indexes !== undefined) {
        const { count, lastRelativeOffset } = indexes.offsets;
        const newest = indexes.times.lastTimestamp;
        const segment = this.#startFrom(indexes, first);
        const from = count === 0 ? undefined : lastRelativeOffset;
        const whole = await segment.#walk(file, range, intervalBytes, pause, from);
        const knowsNewest = indexes.isTruncated || segment.maxTimestamp === newest;
        const isConsistent = whole && indexes.offsets.count === count && knowsNewest;
        const last = { timestamp: segment.maxTimestamp, relativeOffset: segment.#maxTimestampOffset };
        const isVerified =
          last.timestamp < 0 || (isConsistent && (await segment.verifyTimeEntry(last, range.fileBytes, pause, true)));
        if (isConsistent && isVerified) return { segment, isValid: true };
      }
      const nothing = { offsets: new OffsetIndex(), times: new TimeIndex(), isTruncated: false };
      const segment = this.#startFrom(nothing, first);
      await segment.#walk(file, range, intervalBytes, pause);
      return { segment, isValid: segment.bytes === 0 };
    });
  }

  /** Takes over the size and indexes that `scanIndexes` found. */
  adopt(found: LogSegment): void {
    this.bytes = found.bytes;
    this.nextOffset = found.nextOffset;
    this.adoptIndexes(found);
  }

  /** Takes over only the indexes. Unreadable batches stay in the segment, so that a read of them reports corruption. */
  adoptIndexes(found: LogSegment): void {
    this.offsets = found.offsets;
    this.times = found.times;
    this.maxTimestamp = found.maxTimestamp;
    this.timesKnown = true;
    this.#maxTimestampOffset = found.#maxTimestampOffset;
    this.#firstTimestamp = found.#firstTimestamp;
    this.#bytesSinceEntry = found.#bytesSinceEntry;
    this.indexed = true;
  }

  /**
   * Whether the file has a batch with the entry's last offset and timestamp. A flipped bit can leave an index in order
   * but wrong. With `isLast`, it also checks that the next batches are not newer, which detects a truncated index.
   */
  async verifyTimeEntry(entry: TimeEntry, fileBytes: number, pause: Yield, isLast = false): Promise<boolean> {
    const { timestamp, relativeOffset } = entry;
    const wanted = this.baseOffset + relativeOffset;
    const from = this.offsets.find(relativeOffset)?.position ?? 0;
    let matches = false;
    let lookTo = 0;
    const visit: BatchVisitor = (batch, at, position) => {
      const offset = lastOffset(batch, at);
      if (matches) matches = maxTimestamp(batch, at) <= timestamp || recordCountOf(batch, at) === 0;
      else if (offset < wanted) return true;
      else {
        matches = offset === wanted && maxTimestamp(batch, at) === timestamp;
        if (isLast) lookTo = Math.min(position + LOOK_AHEAD_BYTES, this.bytes);
      }
      return matches && position + batchBytes(batch, at) < lookTo;
    };
    await this.file.use((file) => scanBatches(file, { from, to: fileBytes, whole: false }, visit, pause));
    return matches;
  }

  /**
   * Indexes batches, and returns whether it reached `upTo` or the end of the file. `firstOffset` is the relative last
   * offset that the first batch must have.
   */
  async #walk(
    file: FileHandle,
    range: { readonly upTo: Offset; readonly fileBytes: number },
    intervalBytes: number,
    pause: Yield,
    firstOffset?: number,
  ): Promise<boolean> {
    const from = this.bytes;
    let arrived = false;
    const visit: BatchVisitor = (batch, at, position) => {
      const checksFirst = position === from && firstOffset !== undefined;
      if (checksFirst && lastOffset(batch, at) - this.baseOffset !== firstOffset) return false;
      // Beyond `upTo`, a torn write can contain any offset.
      arrived = this.nextOffset >= range.upTo || nextOffset(batch, at) > range.upTo;
      if (arrived || nextOffset(batch, at) <= this.nextOffset) return false;
      this.addBatch(batch, at, intervalBytes);
      return true;
    };
    const end = await scanBatches(file, { from, to: range.fileBytes, whole: false }, visit, pause);
    return arrived || end === range.fileBytes;
  }

  async openForWrites(): Promise<void> {
    this.unflushed = await this.file.open();
  }

  /** Removes a partial write from the end of the file. Recovery would treat it as corruption once valid batches follow. */
  async removePartialWrite(): Promise<void> {
    await this.file.use(async (file) => {
      await file.truncate(this.bytes);
      await fdatasync(file);
    });
  }

  /** The state of the segment just before the batch of the last offset index entry. */
  #startFrom({ offsets, times }: SegmentIndexes, first: Buffer): LogSegment {
    const segment = new LogSegment(this.baseOffset, this.file, this.#since);
    segment.offsets = offsets;
    segment.times = times;
    segment.bytes = offsets.lastPosition;
    segment.maxTimestamp = times.lastTimestamp as Timestamp;
    segment.#maxTimestampOffset = Math.max(times.lastRelativeOffset, 0);
    segment.#firstTimestamp = first.length < HEADER_BYTES ? -1 : maxTimestamp(first);
    return segment;
  }
}
