import { type OffsetRange, OffsetRanges } from '@moldau/coordinator';
import {
  type ErrorCode,
  Errors,
  type IoError,
  type LeaderEpoch,
  MoldauError,
  NO_EPOCH,
  type Offset,
  type Timestamp,
} from '@moldau/core';
import { baseOffset, crcOf, lastOffset, recordCountOf, scanKeys } from '@moldau/records';
import { divergence, type EpochEnd, type LogRead, type Partition, tieredDivergence } from '@moldau/replication';

/** The records of a partition as a share group reads them: from the local log, and below its start from the object store. */
export class SharedLog {
  readonly #partition: Partition;
  /** The remote offset whose download this reader has started and not yet read. */
  #awaited: Offset | undefined;
  /** The last batch with gaps, because a worker with few slots comes back to it for each record. */
  #scanned: { readonly baseOffset: number; readonly crc: number; readonly offsets: OffsetRanges<true> } | undefined;

  constructor(partition: Partition) {
    this.#partition = partition;
  }

  /** Only the records below this offset are deleted. */
  get startOffset(): Offset {
    return this.#partition.logStartOffset;
  }

  get localStartOffset(): Offset {
    return this.#partition.log.startOffset;
  }

  isRemote(offset: number): boolean {
    return this.#partition.remote !== undefined && offset < this.localStartOffset;
  }

  /** The offset below which a group may read. */
  visibleEnd(isReadCommitted: boolean): number {
    const { log } = this.#partition;
    return isReadCommitted ? log.lastStableOffset : log.highWatermark;
  }

  /** Reads at least one batch. Remote records give an empty result until a partition event reports their download. */
  read(from: number, maxBytes: number, isReadCommitted: boolean): LogRead {
    const { log } = this.#partition;
    if (this.isRemote(from)) return this.#readRemote(from as Offset, maxBytes, isReadCommitted);
    if (isReadCommitted) return log.reader.readCommitted(from as Offset, maxBytes, true);
    return log.reader.read(from as Offset, log.highWatermark, maxBytes, true);
  }

  /** Yields the offsets of a batch from `from` on that compaction has left a record at. */
  *recordRanges(batch: Buffer, from: number): Generator<OffsetRange<true>, undefined> {
    const [first, last] = [baseOffset(batch), lastOffset(batch)];
    if (from > last) return;
    if (recordCountOf(batch) > last - first) return void (yield { firstOffset: from, lastOffset: last, value: true });
    if (this.#scanned?.baseOffset !== first || this.#scanned.crc !== crcOf(batch))
      this.#scanned = { baseOffset: first, crc: crcOf(batch), offsets: offsetsOf(batch) };
    yield* this.#scanned.offsets.from(from);
  }

  /** Loads local records for which `read` has returned `cold`. */
  load(from: number, maxBytes: number, done: (error: IoError | null) => void): void {
    this.#partition.log.reader.load(from as Offset, maxBytes, done);
  }

  /** NO_EPOCH for a remote record whose manifest is not in memory. */
  epochAt(offset: number): LeaderEpoch {
    const { log, remote } = this.#partition;
    return (remote ?? log).epochAt(offset as Offset);
  }

  /**
   * Where this log differs from one whose record before `endOffset` has the epoch `endEpoch`, if it does. While that
   * needs a download, the result is OFFSET_NOT_AVAILABLE or a worse error.
   */
  divergence(endOffset: number, endEpoch: number): EpochEnd | ErrorCode | undefined {
    const { log, remote } = this.#partition;
    const [fetchOffset, lastFetchedEpoch] = [endOffset as Offset, endEpoch as LeaderEpoch];
    if (remote === undefined) return divergence(log, fetchOffset, lastFetchedEpoch);
    return tieredDivergence(log, remote, { fetchOffset, lastFetchedEpoch });
  }

  /** Whether no record of another leader epoch has replaced the one at `offset`. Undefined while that needs a download. */
  hasRecordOf(offset: number, epoch: LeaderEpoch): boolean | undefined {
    const actual = this.epochAt(offset);
    if (actual === epoch || offset < this.startOffset) return true;
    if (actual !== NO_EPOCH || !this.isRemote(offset)) return false;
    const diverged = this.divergence(offset + 1, epoch);
    return typeof diverged === 'number' ? undefined : diverged === undefined;
  }

  /** Finds the first record at or after `timestamp`. */
  offsetForTimestamp(
    timestamp: Timestamp,
    done: (error: ErrorCode, found?: { readonly offset: Offset }) => void,
  ): void {
    const { log, remote } = this.#partition;
    if (remote !== undefined) return remote.offsetForTimestamp(timestamp, done);
    log.reader.offsetForTimestamp(timestamp, (error, found) =>
      done(error ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE, found),
    );
  }

  /**
   * A share group jumps between offsets, and the cache keeps a download until it has been read. So the reader takes its
   * last download before it starts another one. In a full cache, the new one would otherwise wait behind the old one.
   */
  #readRemote(from: Offset, maxBytes: number, isReadCommitted: boolean): LogRead {
    const remote = this.#partition.remote!;
    const awaited = this.#awaited;
    const awaitsOther = awaited !== undefined && awaited !== from && awaited >= this.startOffset;
    if (awaitsOther && isDownloading(remote.read(awaited, 1, true, false), awaited))
      return { kind: 'served', batches: [], bytes: 0, next: from };
    const read = remote.read(from, maxBytes, true, isReadCommitted);
    this.#awaited = isDownloading(read, from) ? from : undefined;
    return read;
  }
}

function offsetsOf(batch: Buffer): OffsetRanges<true> {
  const offsets = new OffsetRanges<true>();
  try {
    scanKeys(batch, 0, (offset) => offsets.set(offset, offset, true));
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    // Older versions did not validate records. The consumer gets all offsets of an unparsable batch, and reports it.
    offsets.set(baseOffset(batch), lastOffset(batch), true);
  }
  return offsets;
}

function isDownloading(read: LogRead, from: Offset): boolean {
  return read.kind === 'served' && read.next <= from;
}
