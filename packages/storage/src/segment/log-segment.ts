import type { FileHandle, Offset, Timestamp, Yield } from '@moldau/core';
import { batchBytes, HEADER_BYTES, lastOffset, maxTimestamp, nextOffset, recordCountOf } from '@moldau/records';
import { AbortedIndex } from '../producers/aborted-index.ts';
import { OFFSET_ENTRY_BYTES, OffsetIndex } from './offset-index.ts';
import type { OpenFile } from './open-files.ts';
import { type BatchVisitor, readAt, scanBatches } from './scan-batches.ts';
import { TIME_ENTRY_BYTES, type TimeEntry, TimeIndex } from './time-index.ts';

/** When a segment is closed and how densely it is indexed: the topic's settings. */
export interface SegmentLimits {
  readonly 'segment.bytes': number;
  readonly 'segment.ms': number;
  readonly 'segment.index.bytes': number;
  readonly 'index.interval.bytes': number;
}

export interface SegmentIndexes {
  readonly offsets: OffsetIndex;
  readonly times: TimeIndex;
  /** `times` went on behind the end asked for, so its last entry need not tell the newest time before that. */
  readonly isCut: boolean;
}

/** Indexes count offsets from the start of their segment, in an int32. */
export const SEGMENT_OFFSETS_MAX = 2 ** 31;
/** Behind the last entry of a time index. The whole rest of a segment would hold up its log for seconds. */
const LOOK_BEHIND_BYTES = 1024 * 1024;

/** A run of batches in a file of its own, with its indexes. Only the newest segment of a log grows. */
export class LogSegment {
  readonly baseOffset: Offset;
  /** Another one after some truncations: see `cutFile`. */
  file: OpenFile;
  /** Size of the whole batches in the file. */
  bytes = 0;
  /** After the last of them. */
  nextOffset: Offset;
  offsets = new OffsetIndex();
  times = new TimeIndex();
  /** The indexes cover the whole segment. Those of closed segments are loaded when needed, and may leave at any time. */
  indexed = true;
  /** -1 without records that have a time. */
  maxTimestamp = -1 as Timestamp;
  /** Times are in the index file only, until it is loaded for the first time. */
  timesKnown = true;
  #maxTimestampOffset = 0;
  /** Age is counted from the first batch, by the clock of the records; without one by that of this process. */
  #firstTimestamp = -1;
  #bytesSinceEntry = 0;
  /** Held as long as something in the file is not flushed. */
  unflushed: FileHandle | undefined;
  /** Where the last read ended, by offset and position: the next one probably begins there. */
  lastRead: { readonly next: Offset; readonly end: number } | undefined;
  /** How much of the segment its index files cover; -1: they are not to be trusted. */
  indexedBytesSaved = 0;
  /** Undefined: not in memory, and perhaps not in its file either. */
  aborted: AbortedIndex | undefined = new AbortedIndex();
  #earliestAborted: Offset | undefined;
  /** It was logged that a time in the future keeps the segment. */
  isReported = false;
  /** When this process began to write or found the segment. */
  readonly #since: Timestamp;

  constructor(baseOffset: Offset, file: OpenFile, since: Timestamp) {
    this.#since = since;
    this.baseOffset = baseOffset;
    this.nextOffset = baseOffset;
    this.file = file;
  }

  /** Whether batches belong here, behind `pendingBytes` that are on their way, or into a new segment. */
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

  /** Of the first batch; -1 without one, or when it has none. Known when `timesKnown`. */
  get firstTimestamp(): Timestamp {
    return this.#firstTimestamp as Timestamp;
  }

  /** No file has them, as they are now. */
  get hasNewIndexes(): boolean {
    return this.indexed && this.indexedBytesSaved !== this.bytes;
  }

  get indexBytes(): number {
    return this.offsets.count * OFFSET_ENTRY_BYTES + this.times.count * TIME_ENTRY_BYTES;
  }

  /** No transaction that was aborted here has a record below; undefined: not known yet. */
  get earliestAborted(): Offset | undefined {
    return this.aborted?.earliest ?? this.#earliestAborted;
  }

  unloadIndexes(): void {
    if (this.indexedBytesSaved !== this.bytes) return;
    this.offsets = new OffsetIndex();
    this.times = new TimeIndex();
    this.indexed = false;
  }

  unloadAborted(): void {
    if (this.indexedBytesSaved !== this.bytes) return;
    this.#earliestAborted = this.earliestAborted;
    this.aborted = undefined;
  }

  /** Everything in the file is durable: it may be closed until somebody needs it. */
  markFlushed(): void {
    if (this.unflushed === undefined) return;
    this.unflushed = undefined;
    this.file.release();
  }

  /** Takes note of batches that now stand at the end of the file. */
  append(batches: Buffer, intervalBytes: number): void {
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) this.note(batches, at, intervalBytes);
  }

  note(batch: Buffer, at: number, intervalBytes: number): void {
    const relativeOffset = lastOffset(batch, at) - this.baseOffset;
    const newest = maxTimestamp(batch, at);
    if (this.bytes === 0) this.#firstTimestamp = newest;
    // Compaction may leave the header alone, for the sake of its producer.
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

  /** As Kafka closes a segment: its last entry tells the newest time of all. */
  completeTimes(): void {
    if (this.maxTimestamp >= 0) this.times.add(this.maxTimestamp, this.#maxTimestampOffset);
  }

  /**
   * What a segment is like that ends at `upTo` or before, in a file of `fileBytes`. Goes on from indexes that should
   * cover it, or walks through all of it when they do not: then they are not `sound`. This segment stays as it is.
   */
  async survey(
    indexes: SegmentIndexes | undefined,
    range: { readonly upTo: Offset; readonly fileBytes: number },
    intervalBytes: number,
    pause: Yield,
  ): Promise<{ readonly segment: LogSegment; readonly sound: boolean }> {
    return await this.file.use(async (file) => {
      const first = await readAt(file, 0, Math.min(HEADER_BYTES, range.fileBytes));
      if (indexes !== undefined) {
        const { count, lastRelativeOffset } = indexes.offsets;
        const newest = indexes.times.lastTimestamp;
        const segment = this.#startFrom(indexes, first);
        const from = count === 0 ? undefined : lastRelativeOffset;
        const whole = await segment.#walk(file, range, intervalBytes, pause, from);
        const knowsNewest = indexes.isCut || segment.maxTimestamp === newest;
        const isLikely = whole && indexes.offsets.count === count && knowsNewest;
        const last = { timestamp: segment.maxTimestamp, relativeOffset: segment.#maxTimestampOffset };
        const isProven = last.timestamp < 0 || (isLikely && (await segment.proves(last, range.fileBytes, pause, true)));
        if (isLikely && isProven) return { segment, sound: true };
      }
      const nothing = { offsets: new OffsetIndex(), times: new TimeIndex(), isCut: false };
      const segment = this.#startFrom(nothing, first);
      await segment.#walk(file, range, intervalBytes, pause);
      return { segment, sound: segment.bytes === 0 };
    });
  }

  /** Becomes what a survey found. */
  adopt(found: LogSegment): void {
    this.bytes = found.bytes;
    this.nextOffset = found.nextOffset;
    this.adoptIndexes(found);
  }

  /** Whatever a survey could not read is still there: who asks for it learns that it is damaged. */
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
   * Whether a batch ends there that has this time. A changed bit in an index may leave all its entries in order. `isLast`: and none
   * of the next batches is newer, as it would be where the index has lost its end.
   */
  async proves(entry: TimeEntry, fileBytes: number, pause: Yield, isLast = false): Promise<boolean> {
    const { timestamp, relativeOffset } = entry;
    const wanted = this.baseOffset + relativeOffset;
    const from = this.offsets.find(relativeOffset)?.position ?? 0;
    let isThere = false;
    let lookTo = 0;
    const visit: BatchVisitor = (batch, at, position) => {
      const offset = lastOffset(batch, at);
      if (isThere) isThere = maxTimestamp(batch, at) <= timestamp || recordCountOf(batch, at) === 0;
      else if (offset < wanted) return true;
      else {
        isThere = offset === wanted && maxTimestamp(batch, at) === timestamp;
        if (isLast) lookTo = Math.min(position + LOOK_BEHIND_BYTES, this.bytes);
      }
      return isThere && position + batchBytes(batch, at) < lookTo;
    };
    await this.file.use((file) => scanBatches(file, { from, to: fileBytes, whole: false }, visit, pause));
    return isThere;
  }

  /** Answers whether it got to `upTo` or the end of the file. `firstOffset`: what the first batch has to end with. */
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
      const strange = position === from && firstOffset !== undefined;
      if (strange && lastOffset(batch, at) - this.baseOffset !== firstOffset) return false;
      // Behind `upTo` a torn write may claim any offset.
      arrived = this.nextOffset >= range.upTo || nextOffset(batch, at) > range.upTo;
      if (arrived || nextOffset(batch, at) <= this.nextOffset) return false;
      this.note(batch, at, intervalBytes);
      return true;
    };
    const end = await scanBatches(file, { from, to: range.fileBytes, whole: false }, visit, pause);
    return arrived || end === range.fileBytes;
  }

  /** State right before the batch of the last entry. */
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
