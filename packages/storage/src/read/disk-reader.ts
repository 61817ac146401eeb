import type { IoError, LeaderEpoch, Offset, Timestamp, TopicConfiguration } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { loadByIndex } from '../recovery/load-by-index.ts';
import type { Chunk } from './batch-cache.ts';
import type { Reading, TimestampFound } from './cold-read.ts';
import { fittingPart } from './fitting-part.ts';
import { searchByTime } from './search-by-time.ts';

/** The parts of `Log` that the reader uses. */
export interface DiskReaderHost {
  readonly settings: TopicConfiguration;
  readonly generation: number;
  readonly startOffset: Offset;
  readonly gapsBelow: Offset;
  readonly writtenOffset: Offset;
  epochAt(offset: Offset): LeaderEpoch;
  /** Runs `work` while no write, truncation or deletion is in progress. */
  inFiles<Result>(work: () => Promise<Result>): Promise<Result>;
  /** Quarantines the corrupt log so that it is re-replicated. Returns false if no other replica has its records. */
  giveUp(error: IoError, offset: Offset): boolean;
}

const ONLY_COPY = 'log damaged, and no other replica has its records; the sound ones are still served';

/** Reads batches that are not cached from a log's segments. The log replaces its reader on each truncation. */
export class DiskReader {
  readonly #directory: LogDirectory;
  readonly #files: ReplicaFiles;
  readonly #log: DiskReaderHost;
  /** Corrupt batches that no other replica has. Each is logged once and not read again. */
  readonly #damagedOffsets = new Set<Offset>();

  constructor(directory: LogDirectory, files: ReplicaFiles, log: DiskReaderHost) {
    this.#directory = directory;
    this.#files = files;
    this.#log = log;
  }

  /**
   * Reads at least one batch starting at `from`. Returns undefined if the log was truncated or the offset deleted
   * meanwhile. Rejects with an `IoError`, which is `EBADMSG` if the batch is corrupt.
   */
  async read(from: Offset, reading: Reading): Promise<Chunk | undefined> {
    const log = this.#log;
    const { generation } = log;
    // Beyond this offset the file may still contain truncated batches. The current ones are in memory.
    const upTo = log.writtenOffset;
    const isOver = () => generation !== log.generation || from < log.startOffset || from >= upTo;
    if (this.#damagedOffsets.has(from) && !isOver()) throw this.#damaged(from);
    const inFiles = (work: () => Promise<void>) => log.inFiles(work);
    const options = { intervalBytes: log.settings['index.interval.bytes'], isOver, inFiles };
    const found = await loadByIndex(this.#files, from, reading, options).catch((error: IoError) => {
      if (isOver()) return undefined;
      throw error;
    });
    if (isOver()) return undefined;
    const chunk = found && fittingPart(found.chunk, from, log)?.cut(upTo);
    if (found === undefined || chunk === undefined) throw this.#damaged(from);
    found.file.sound.add(chunk.bytes, found.position, chunk.from);
    return chunk;
  }

  /** Finds the first written record at or after `timestamp`, or the one with the largest timestamp, if any. */
  async offsetForTimestamp(timestamp: Timestamp | 'largest'): Promise<TimestampFound | undefined> {
    const log = this.#log;
    const intervalBytes = log.settings['index.interval.bytes'];
    const { searches } = this.#directory;
    const find = () => searchByTime(this.#files, timestamp, log.startOffset, intervalBytes, searches);
    const found = await searches.run(() => log.inFiles(find));
    if (typeof found === 'number') throw this.#damaged(found);
    return found;
  }

  /** Handles a batch that was valid when it was written and is now corrupt (S3). */
  #damaged(offset: Offset): IoError {
    const { path } = this.#files;
    this.#files.segmentAt(offset)?.file.sound.forget();
    const error = { code: 'EBADMSG', message: `${path}: the batch at offset ${offset} is damaged` };
    if (this.#log.giveUp(error, offset)) return error;
    if (!this.#damagedOffsets.has(offset)) this.#directory.logger.error(ONLY_COPY, { path, offset });
    this.#damagedOffsets.add(offset);
    return error;
  }
}
