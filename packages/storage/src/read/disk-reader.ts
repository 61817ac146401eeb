import type { IoError, LeaderEpoch, Offset, Timestamp, TopicConfiguration } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { loadByIndex } from '../recovery/load-by-index.ts';
import type { Chunk } from './batch-cache.ts';
import type { Reading, TimestampFound } from './cold-read.ts';
import { fittingPart } from './fitting-part.ts';
import { searchByTime } from './search-by-time.ts';

/** What the reader asks of its log. */
export interface DiskReaderHost {
  readonly settings: TopicConfiguration;
  readonly generation: number;
  readonly startOffset: Offset;
  readonly gapsBelow: Offset;
  readonly writtenOffset: Offset;
  epochAt(offset: Offset): LeaderEpoch;
  /** Work that must not meet a write, a truncation or a deletion. */
  inFiles<Result>(work: () => Promise<Result>): Promise<Result>;
  /** Gives the damaged log up, so that it is copied anew; false where no other replica has its records. */
  giveUp(error: IoError, offset: Offset): boolean;
}

const ONLY_COPY = 'log damaged, and no other replica has its records; the sound ones are still served';

/** Reads what has left memory from the files of a log. A truncation of the log ends it. */
export class DiskReader {
  readonly #directory: LogDirectory;
  readonly #files: ReplicaFiles;
  readonly #log: DiskReaderHost;
  /** Damage that no replica can mend: logged once, and not looked for again. */
  readonly #damagedOffsets = new Set<Offset>();

  constructor(directory: LogDirectory, files: ReplicaFiles, log: DiskReaderHost) {
    this.#directory = directory;
    this.#files = files;
    this.#log = log;
  }

  /**
   * The batches from `from` on as they stand in the file, at least one; undefined when they have left it meanwhile.
   * Rejects with an IoError: `EBADMSG` when they are damaged.
   */
  async read(from: Offset, reading: Reading): Promise<Chunk | undefined> {
    const log = this.#log;
    const { generation } = log;
    // Behind that the file may still be as it was before a truncation; what belongs there is in memory.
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

  /** The first record at or after that time among those written, or the newest one; undefined when there is none. */
  async offsetForTimestamp(timestamp: Timestamp | 'largest'): Promise<TimestampFound | undefined> {
    const log = this.#log;
    const intervalBytes = log.settings['index.interval.bytes'];
    const { searches } = this.#directory;
    const find = () => searchByTime(this.#files, timestamp, log.startOffset, intervalBytes, searches);
    const found = await searches.run(() => log.inFiles(find));
    if (typeof found === 'number') throw this.#damaged(found);
    return found;
  }

  /** A batch that was sound when written fails its checksum (S3). */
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
