import {
  countBoundReached,
  type FileHandle,
  type FrameMemory,
  type Hold,
  type IoError,
  type LeaderEpoch,
  type Metrics,
  MoldauError,
  type Offset,
  Slots,
  type Timestamp,
} from '@moldau/core';
import {
  baseOffset,
  batchBytes,
  checkBatch,
  type DecompressionMeter,
  HEADER_BYTES,
  lastOffset,
  leaderEpochOf,
  maxTimestamp,
  nextOffset,
  recordCountOf,
  scanRecords,
} from '@moldau/records';
import type { LogSegment } from '../segment/log-segment.ts';
import type { OpenFile } from '../segment/open-files.ts';
import { type BatchVisitor, readInto, scanBatches } from '../segment/scan-batches.ts';
import { Chunk } from './batch-cache.ts';
import type { TimestampSearches } from './timestamp-searches.ts';

export interface TimestampFound {
  readonly offset: Offset;
  readonly timestamp: Timestamp;
  readonly leaderEpoch: LeaderEpoch;
}

export type TimestampDone = (error: IoError | null, found?: TimestampFound) => void;

/** Batches with valid checksums, and their location on disk. */
export interface LoadedBatches {
  readonly chunk: Chunk;
  readonly file: OpenFile;
  readonly position: number;
}

export interface ReadOptions {
  readonly bytesMax: number;
  /** The buffer pool to read into. Set it only for batches that go into the cache, which releases their buffers. */
  readonly frames?: FrameMemory | undefined;
  /** The read allocates its buffer only when it has one of these. */
  readonly slots: Slots;
}

/** The bounds on the size of a disk read, whatever size the consumer requested. */
const READ_BYTES_MIN = 256 * 1024;
const READ_BYTES_MAX = 2 * 1024 * 1024;
/** More reads than a node has I/O threads would only wait with their buffers. */
const READS_MAX = 16;

/** Limits the reads in progress in one log directory to what the batch cache can take. */
export function readSlots(cacheBytes: number, metrics: Metrics): Slots {
  const count = Math.min(Math.max(Math.floor(cacheBytes / READ_BYTES_MAX), 2), READS_MAX);
  return new Slots(count, () => countBoundReached(metrics, 'disk-reads'));
}

/** The position at which a read starts, and a check that the expected batch is there. */
interface ReadStart {
  readonly position: number;
  matches(batches: Buffer): boolean;
}

/**
 * Continues where the last read ended, which needs no index and so works after the index was evicted. Returns undefined
 * if that read did not end at `from`, or if a truncation has moved the batches.
 */
export async function readSequential(
  segment: LogSegment,
  from: Offset,
  options: ReadOptions,
): Promise<LoadedBatches | undefined> {
  const { lastRead } = segment;
  if (lastRead?.next !== from) return undefined;
  const start: ReadStart = {
    position: lastRead.end,
    matches: (batches) => batches.length >= HEADER_BYTES && baseOffset(batches) === from,
  };
  return await readFromStart(segment, from, start, options);
}

/**
 * Reads valid batches from the one that contains `from`, usually with one pread. Returns undefined if none is at the
 * indexed position, which means that the index is wrong or the batch is corrupt.
 */
export async function loadBatches(
  segment: LogSegment,
  from: Offset,
  options: ReadOptions,
): Promise<LoadedBatches | undefined> {
  const entry = segment.offsets.find(from - segment.baseOffset);
  const start: ReadStart = {
    position: entry?.position ?? 0,
    matches: (batches) => entry === undefined || endsAt(batches, segment.baseOffset + entry.relativeOffset),
  };
  return await readFromStart(segment, from, start, options);
}

async function readFromStart(
  segment: LogSegment,
  from: Offset,
  start: ReadStart,
  options: ReadOptions,
): Promise<LoadedBatches | undefined> {
  const { file } = segment;
  const found = await file.use((handle) => options.slots.run(() => readFrom(handle, segment, from, start, options)));
  return found && { ...found, file };
}

async function readFrom(
  file: FileHandle,
  segment: LogSegment,
  from: Offset,
  start: ReadStart,
  { bytesMax, frames }: ReadOptions,
): Promise<Omit<LoadedBatches, 'file'> | undefined> {
  let end = segment.bytes;
  let { position } = start;
  let length = Math.min(Math.max(bytesMax, READ_BYTES_MIN), READ_BYTES_MAX);
  while (position + HEADER_BYTES <= end) {
    const wanted = Math.min(length, end - position);
    const frame = frames?.take(wanted);
    frame?.finish();
    const bytes = await readInto(file, position, frame?.bytes ?? Buffer.allocUnsafeSlow(wanted));
    if (bytes.length < length) end = position + bytes.length;
    if (position === start.position && !start.matches(bytes)) return undefined;
    const at = skipBatches(bytes, from);
    const size = batchBytes(bytes, at);
    const isWhole = at + size <= bytes.length;
    if (at + HEADER_BYTES <= bytes.length) {
      if (isWhole || size < HEADER_BYTES || position + at + size > end) {
        const chunk = wholeBatches(bytes, at, from, frame);
        if (chunk !== undefined) segment.lastRead = { next: chunk.next, end: position + at + chunk.bytes.length };
        return chunk && { chunk, position: position + at };
      }
      length = size;
    }
    position += at;
    frame?.release();
  }
  return undefined;
}

/** Whether the buffer starts with a batch that has this last offset. Used to verify an index entry. */
export function endsAt(batch: Buffer, offset: number): boolean {
  return batch.length >= HEADER_BYTES && lastOffset(batch) === offset;
}

/** The position of the batch that contains `from`. It may be beyond the end of the buffer. */
function skipBatches(bytes: Buffer, from: Offset): number {
  let at = 0;
  while (at + HEADER_BYTES <= bytes.length && nextOffset(bytes, at) <= from && batchBytes(bytes, at) >= HEADER_BYTES) {
    at += batchBytes(bytes, at);
  }
  return at;
}

/** Takes batches up to the first invalid one. The read that starts at that batch reports the corruption. */
function wholeBatches(bytes: Buffer, start: number, from: Offset, hold: Hold | undefined): Chunk | undefined {
  let end = start;
  let next = from;
  while (end + HEADER_BYTES <= bytes.length && checkBatch(bytes, end, bytes.length) === undefined) {
    next = nextOffset(bytes, end);
    end += batchBytes(bytes, end);
  }
  if (next <= from) return undefined;
  return new Chunk(Math.min(from, baseOffset(bytes, start)) as Offset, next, bytes.subarray(start, end), hold);
}

/**
 * Finds the segment's first record at or after both `timestamp` and `startOffset`, scanning from file position `from`.
 * If it meets a corrupt batch, it returns that batch's offset.
 */
export async function findTimestamp(
  segment: LogSegment,
  from: number,
  timestamp: Timestamp,
  startOffset: Offset,
  searches: TimestampSearches,
): Promise<TimestampFound | Offset | undefined> {
  if (segment.maxTimestamp < timestamp || segment.nextOffset <= startOffset) return undefined;
  let found: TimestampFound | Offset | undefined;
  let next = segment.baseOffset;
  const visit: BatchVisitor = (batch, at) => {
    next = nextOffset(batch, at);
    if (maxTimestamp(batch, at) < timestamp || next <= startOffset) return true;
    if (checkBatch(batch, at, batch.length) !== undefined) {
      found = baseOffset(batch, at);
      return false;
    }
    return searches.decompress((meter) => {
      found = findRecord(batch, at, timestamp, startOffset, meter);
      return found === undefined;
    });
  };
  const end = await segment.file.use((file) =>
    scanBatches(file, { from, to: segment.bytes, whole: true }, visit, searches.pause),
  );
  return found === undefined && end < segment.bytes ? next : found;
}

/** The largest timestamp of the segment's records at or after `startOffset`, scanning from file position `from`. */
export async function newestTime(
  segment: LogSegment,
  from: number,
  startOffset: Offset,
  searches: TimestampSearches,
): Promise<Timestamp> {
  let newest = -1 as Timestamp;
  const visit: BatchVisitor = (batch, at) => {
    if (nextOffset(batch, at) <= startOffset || maxTimestamp(batch, at) <= newest || recordCountOf(batch, at) === 0)
      return true;
    if (baseOffset(batch, at) >= startOffset) {
      newest = maxTimestamp(batch, at);
      return true;
    }
    return searches.decompress((meter) => {
      eachRecord(batch, at, meter, (offset, timestamp) => {
        if (offset >= startOffset && timestamp > newest) newest = timestamp;
        return true;
      });
      return true;
    });
  };
  await segment.file.use((file) => scanBatches(file, { from, to: segment.bytes, whole: true }, visit, searches.pause));
  return newest;
}

function findRecord(
  batch: Buffer,
  at: number,
  wanted: Timestamp,
  startOffset: Offset,
  meter: DecompressionMeter,
): TimestampFound | undefined {
  let found: TimestampFound | undefined;
  eachRecord(batch, at, meter, (offset, timestamp) => {
    if (timestamp < wanted || offset < startOffset) return true;
    found = { offset, timestamp, leaderEpoch: leaderEpochOf(batch, at) };
    return false;
  });
  return found;
}

function eachRecord(
  batch: Buffer,
  at: number,
  meter: DecompressionMeter,
  visit: Parameters<typeof scanRecords>[2],
): void {
  try {
    scanRecords(batch, at, visit, { meter });
  } catch (error) {
    // Skip unparsable records. Older versions did not validate them, and very large batches are still not validated.
    if (!(error instanceof MoldauError)) throw error;
  }
}
