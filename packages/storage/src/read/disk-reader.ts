import type { IoError, LeaderEpoch, Offset, Timestamp, TopicConfiguration } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { loadByIndex } from '../recovery/load-by-index.ts';
import type { Chunk } from './batch-cache.ts';
import type { ReadOptions, TimestampFound } from './cold-read.ts';
import { consistentPrefix } from './consistent-prefix.ts';
import { searchByTime } from './search-by-time.ts';

export type Quarantine = 'begun' | 'requested' | 'last-copy';

/** The error of a read that meets a corrupt batch which another replica has. The reader should retry there. */
export const CORRUPT_HERE = 'EAGAIN';

/** The parts of `Log` that the reader uses. */
export interface DiskReaderHost {
  readonly settings: TopicConfiguration;
  readonly generation: number;
  readonly startOffset: Offset;
  readonly gapsBelow: Offset;
  readonly segmentsEndOffset: Offset;
  readonly hasDeferredWrite: boolean;
  epochAt(offset: Offset): LeaderEpoch;
  /** Runs `work` while no write, truncation or deletion is in progress. */
  runExclusive<Result>(work: () => Promise<Result>): Promise<Result>;
  /** Quarantines the corrupt log so that it is re-replicated. */
  tryQuarantine(error: IoError, offset: Offset): Quarantine;
}

const UNWRITTEN: IoError = {
  code: 'ENOSPC',
  message: 'the disk is full, so the newest records are not in their segment yet',
};
const KEPT = 'log is corrupt; its valid batches are still served, unless another replica can replace it';

/** Reads batches that are not cached from a log's segments. Each truncation of the log replaces this object. */
export class DiskReader {
  readonly #directory: LogDirectory;
  readonly #files: ReplicaFiles;
  readonly #log: DiskReaderHost;
  /** The offsets of corrupt batches in a log that stays. Each is logged once and not read again. */
  readonly #corruptOffsets = new Set<Offset>();

  constructor(directory: LogDirectory, files: ReplicaFiles, log: DiskReaderHost) {
    this.#directory = directory;
    this.#files = files;
    this.#log = log;
  }

  /** The lowest offset that reads have found corrupt, and that is not deleted. */
  get corruptOffset(): Offset | undefined {
    return [...this.#corruptOffsets]
      .sort((one, other) => one - other)
      .find((offset) => offset >= this.#log.startOffset);
  }

  /**
   * Reads at least one batch starting at `from`. Returns undefined if the log was truncated or the offset deleted
   * meanwhile. Rejects with an `IoError`, which is `EBADMSG` or `CORRUPT_HERE` if the batch is corrupt.
   */
  async read(from: Offset, wanted: Omit<ReadOptions, 'slots'>): Promise<Chunk | undefined> {
    const log = this.#log;
    const { generation } = log;
    // Beyond this offset the file may still contain truncated batches. The current ones are in memory.
    const upTo = log.segmentsEndOffset;
    const isObsolete = () => generation !== log.generation || from < log.startOffset || from >= upTo;
    if (this.#corruptOffsets.has(from) && !isObsolete()) throw this.#reportCorruption(from);
    const runExclusive = (work: () => Promise<void>) => log.runExclusive(work);
    const options = { intervalBytes: log.settings['index.interval.bytes'], isObsolete, runExclusive };
    const reading = { ...wanted, slots: this.#directory.readSlots };
    const found = await loadByIndex(this.#files, from, reading, options).catch((error: IoError) => {
      if (isObsolete()) return undefined;
      throw error;
    });
    if (isObsolete()) return undefined;
    const chunk = found && consistentPrefix(found.chunk, from, log)?.cut(upTo);
    if (found === undefined || chunk === undefined) throw this.#reportCorruption(from);
    found.file.verified.add(chunk.bytes, found.position, chunk.from);
    return chunk;
  }

  /** Resolves when the deferred batches are in their segment. Rejects if the disk is full. A job must not wait for it. */
  async writeDeferred(): Promise<void> {
    const log = this.#log;
    if (await log.runExclusive(() => Promise.resolve(log.hasDeferredWrite))) throw UNWRITTEN;
  }

  /** Finds the first written record at or after `timestamp`, or the one with the largest timestamp, if any. */
  async offsetForTimestamp(timestamp: Timestamp | 'largest'): Promise<TimestampFound | undefined> {
    const log = this.#log;
    const intervalBytes = log.settings['index.interval.bytes'];
    const { searches } = this.#directory;
    let isPartial = false;
    const find = () => {
      isPartial = log.hasDeferredWrite; // Only on a full disk does a job start before the deferred write.
      return searchByTime(this.#files, timestamp, log.startOffset, intervalBytes, searches);
    };
    const found = await searches.run(() => log.runExclusive(find));
    if (typeof found === 'number') throw this.#reportCorruption(found);
    if (isPartial && (found === undefined || timestamp === 'largest')) throw UNWRITTEN;
    return found;
  }

  /** Handles a batch that was valid when it was written and is now corrupt (S3). */
  #reportCorruption(offset: Offset): IoError {
    const { path } = this.#files;
    this.#files.segmentAt(offset)?.file.verified.forget();
    const error = { code: 'EBADMSG', message: `${path}: the batch at offset ${offset} is corrupt` };
    const quarantine = this.#log.tryQuarantine(error, offset);
    if (quarantine === 'begun') return error;
    if (!this.#corruptOffsets.has(offset)) this.#directory.logger.error(KEPT, { path, offset });
    this.#corruptOffsets.add(offset);
    // To readers, `EBADMSG` means that the records are lost, so they would skip them.
    return quarantine === 'last-copy' ? error : { ...error, code: CORRUPT_HERE };
  }
}
