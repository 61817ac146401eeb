import type { FileRegion, IoError, Offset, Timestamp } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { OffsetRange } from '../directory/replica-checkpoints.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import type { LogTransactions } from '../log/log-transactions.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { type Chunk, LogCache } from './batch-cache.ts';
import type { TimestampDone } from './cold-read.ts';
import { DiskReader, type DiskReaderHost } from './disk-reader.ts';
import { COLD, type LogRead, OUT_OF_RANGE, STORAGE_ERROR } from './log-read.ts';
import { readParts } from './read-parts.ts';

/** The parts of `Log` that its reader uses. */
export interface LogReaderHost extends DiskReaderHost {
  readonly endOffset: Offset;
  readonly highWatermark: Offset;
  readonly hasFiles: boolean;
  readonly files: ReplicaFiles;
  readonly segments: readonly LogSegment[];
  readonly transactions: LogTransactions | undefined;
  readonly failure: IoError | undefined;
}

/** Serves the reads of one log: synchronously from its cache, which `load` fills from disk. */
export class LogReader {
  readonly #directory: LogDirectory;
  readonly #log: LogReaderHost;
  /** The cache and the disk reader are created on first use, so that an idle partition costs little memory. */
  #lazyCache: LogCache | undefined;
  #lazyDisk: DiskReader | undefined;
  /** The first offset of the chunk that was loaded last, and the offset after it. */
  #loaded: Pick<Chunk, 'from' | 'next'> | undefined;

  constructor(directory: LogDirectory, log: LogReaderHost) {
    this.#directory = directory;
    this.#log = log;
  }

  /** This log's part of the batch cache. `Log` adds appended batches to it, and `load` adds those read from disk. */
  get cache(): LogCache {
    this.#lazyCache ??= new LogCache(this.#directory.cache, this.#log.segmentsEndOffset);
    return this.#lazyCache;
  }

  get corruptOffset(): Offset | undefined {
    return this.#lazyDisk?.corruptOffset;
  }

  get #disk(): DiskReader {
    this.#lazyDisk ??= new DiskReader(this.#directory, this.#log.files, this.#log);
    return this.#lazyDisk;
  }

  /** Reads whole batches from the cache, up to `upTo`. With `atLeastOne`, the first batch may exceed `bytesMax`. */
  read(from: Offset, upTo: Offset, bytesMax: number, atLeastOne: boolean): LogRead {
    const { failure, startOffset, endOffset } = this.#log;
    if (failure !== undefined) return STORAGE_ERROR;
    if (from < startOffset || from > endOffset) return OUT_OF_RANGE;
    if (from >= upTo || from === endOffset) return { kind: 'served', batches: [], bytes: 0, next: from };
    return this.cache.read(from, upTo, bytesMax, atLeastOne) ?? COLD;
  }

  /** Like `read`, but stops at the last stable offset and lists the aborted transactions in the range. */
  readCommitted(from: Offset, bytesMax: number, atLeastOne: boolean): LogRead {
    const read = (upTo: Offset) => this.read(from, upTo, bytesMax, atLeastOne);
    return this.#log.transactions?.read(from, read) ?? read(this.#log.highWatermark);
  }

  /** Like `read` up to the high watermark, or `readCommitted`, but may return file regions for `sendfile`. */
  readParts(from: Offset, bytesMax: number, atLeastOne: boolean, isCommitted: boolean): LogRead<Buffer | FileRegion> {
    const { regionBytesMin = Number.POSITIVE_INFINITY } = this.#directory;
    if (this.cache.endsWithin(from, regionBytesMin))
      return isCommitted
        ? this.readCommitted(from, bytesMax, atLeastOne)
        : this.read(from, this.#log.highWatermark, bytesMax, atLeastOne);
    const read = (upTo: Offset) => readParts(this.#log, this, from, { upTo, bytesMax, atLeastOne });
    return (isCommitted && this.#log.transactions?.read(from, read)) || read(this.#log.highWatermark);
  }

  /**
   * Loads batches starting at `from` into the cache with one pread. After `done`, the caller reads again. A reader that
   * continues behind the last load has passed it. Evicting that chunk at once keeps a replay from displacing the newest
   * batches of other logs, and lets the next read reuse memory that the CPU still caches.
   */
  load(from: Offset, bytesMax: number, done: (error: IoError | null) => void): void {
    if (this.#loaded?.next === from) this.cache.evictAt(this.#loaded.from);
    const batches = () => this.#disk.read(from, { bytesMax, frames: this.#directory.frames });
    (this.#log.transactions?.load(from).then(batches) ?? batches()).then((chunk) => {
      if (chunk !== undefined) this.cache.add(chunk);
      this.#loaded = chunk && { from: chunk.from, next: chunk.next };
      done(null);
    }, done);
  }

  /** Reads at least one batch from disk, bypassing the cache. Returns undefined if the offset was removed meanwhile. */
  async readFromDisk(from: Offset, bytesMax: number): Promise<Chunk | undefined> {
    if (from >= this.#log.segmentsEndOffset && this.#log.hasDeferredWrite) await this.#disk.writeDeferred();
    return await this.#disk.read(from, { bytesMax });
  }

  /** Finds the first written record at or after `timestamp`, or the one with the largest timestamp, if any. */
  offsetForTimestamp(timestamp: Timestamp | 'largest', done: TimestampDone): void {
    if (!this.#log.hasFiles) return done(null);
    this.#disk.offsetForTimestamp(timestamp).then((found) => (found ? done(null, found) : done(null)), done);
  }

  /** Evicts the cached batches from `offset` on. Also drops the disk reader, whose list of corrupt offsets is now stale. */
  truncateTo(offset: Offset): void {
    this.#lazyDisk = undefined;
    this.#lazyCache?.truncateTo(offset);
  }

  /** Evicts the cached batches of a range that compaction has rewritten. */
  evict({ from, upTo }: OffsetRange): void {
    this.#lazyCache?.forget(from, upTo);
  }

  evictAll(): void {
    this.#lazyCache?.clear();
  }
}
