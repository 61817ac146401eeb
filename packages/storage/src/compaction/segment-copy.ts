import type { FileHandle, Offset } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { writeTransactionIndex } from '../producers/transaction-index-files.ts';
import { indexFiles } from '../segment/checked-files.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { fdatasync } from '../segment/open-files.ts';
import { CLEANED, fileName, SEGMENT_KINDS } from '../segment/segment-files.ts';

export interface CopyOptions {
  readonly intervalBytes: number;
  /** Batches are buffered until they reach this size. */
  readonly bufferBytes: number;
  /** Whether the segment needs a transaction index. */
  readonly hasTransactions: boolean;
}

/** The copy is flushed in steps of this size. Producers' flushes would wait for the disk behind one of the whole segment. */
const FLUSH_BYTES = 1024 * 1024;

/** A cleaned segment that is being written. Its files have the `.cleaned` suffix, and readers do not see them. */
export class SegmentCopy {
  readonly segment: LogSegment;
  readonly #directory: LogDirectory;
  readonly #path: string;
  readonly #options: CopyOptions;
  readonly #file: FileHandle;
  /** Collects the batches for each write. A new buffer each time would cause page faults and full garbage collections. */
  #buffer = Buffer.alloc(0);
  #waitingBytes = 0;
  #flushedBytes = 0;

  private constructor(
    directory: LogDirectory,
    path: string,
    segment: LogSegment,
    file: FileHandle,
    options: CopyOptions,
  ) {
    this.#directory = directory;
    this.#path = path;
    this.segment = segment;
    this.#file = file;
    this.#options = options;
  }

  /** Creates the copy. Its file stays open until it has replaced the old segments or `abandon` is called. */
  static async begin(
    directory: LogDirectory,
    files: ReplicaFiles,
    baseOffset: Offset,
    options: CopyOptions,
  ): Promise<SegmentCopy> {
    const { path } = files;
    for (const kind of SEGMENT_KINDS) await directory.files.remove(`${path}/${fileName(baseOffset, kind)}${CLEANED}`);
    const segment = files.newSegment(baseOffset, CLEANED);
    return new SegmentCopy(directory, path, segment, await segment.file.open(), options);
  }

  /** Copies the batch, so the caller may reuse its memory. It must not be called during a write. */
  add(batch: Buffer): void {
    this.segment.append(batch, this.#options.intervalBytes);
    const bytes = this.#waitingBytes + batch.length;
    if (bytes > this.#buffer.length) this.#buffer = Buffer.concat([this.#buffer], 2 * bytes);
    this.#buffer.set(batch, this.#waitingBytes);
    this.#waitingBytes = bytes;
  }

  /** Writes the buffered batches if they have reached `bufferBytes`. Call it regularly. */
  async write(): Promise<void> {
    if (this.#waitingBytes < this.#options.bufferBytes) return;
    await this.#write();
    if (this.segment.bytes - this.#flushedBytes < FLUSH_BYTES) return;
    await fdatasync(this.#file);
    this.#flushedBytes = this.segment.bytes;
  }

  /** Writes the remaining batches and the indexes, and flushes them. */
  async finish(): Promise<void> {
    await this.#write();
    await fdatasync(this.#file);
    const { segment } = this;
    await indexFiles(this.#directory.files, this.#path, segment.baseOffset, CLEANED).write(segment.encodeIndexes());
    if (this.#options.hasTransactions)
      await writeTransactionIndex(
        this.#directory.files,
        this.#path,
        segment.baseOffset,
        segment.aborted!.encode(),
        CLEANED,
      );
    segment.indexedBytesSaved = segment.bytes;
    await this.#directory.files.syncDirectory(this.#path);
  }

  /** Discards the copy. Files that cannot be removed now are removed at the next startup. */
  async abandon(): Promise<void> {
    this.segment.file.release();
    await this.segment.file.retire();
    for (const kind of SEGMENT_KINDS) {
      const name = fileName(this.segment.baseOffset, kind);
      await this.#directory.files.remove(`${this.#path}/${name}${CLEANED}`).catch(() => {});
    }
  }

  async #write(): Promise<void> {
    const bytes = this.#waitingBytes;
    if (bytes === 0) return;
    const batches = [this.#buffer.subarray(0, bytes)];
    this.#waitingBytes = 0;
    const diskFull = this.#directory.reserve.take(bytes, this);
    if (diskFull !== undefined) throw diskFull;
    const position = this.segment.bytes - bytes;
    await new Promise<void>((resolve, reject) => {
      this.#file.writev(batches, position, (error) => (error ? reject(error) : resolve()));
    });
  }
}
