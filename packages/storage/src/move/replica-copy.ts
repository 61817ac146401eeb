import type { FileHandle, IoError, Offset } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { Log } from '../log/log.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { fdatasync } from '../segment/open-files.ts';
import { readAt } from '../segment/scan-batches.ts';
import { fileName, SEGMENT_KINDS } from '../segment/segment-files.ts';

const BLOCK_BYTES = 1024 * 1024;
/** The copy is flushed this often, so that no single flush keeps the disk from its other replicas for long. */
const FLUSH_BYTES = 64 * BLOCK_BYTES;
const INDEX_KINDS = SEGMENT_KINDS.filter((kind) => kind !== 'log');
/** The files of a replica that belong to no segment. */
const OTHER_FILES = /^(?:\d+\.(?:snapshot|producers)|leader-epoch-check(?:point|sum)|partition\.metadata)$/;
const CANCELED: IoError = { code: 'ECANCELED', message: 'the move was canceled' };

/** Called with the size of each block before it is copied. */
export type Pace = (bytes: number) => Promise<void>;

interface CopiedSegment {
  readonly source: LogSegment;
  bytes: number;
  hasIndexes: boolean;
}

/** A copy of a log's files in another log directory. Until `install` it is named `…-future`, which recovery removes. */
export class ReplicaCopy {
  isCanceled = false;
  /** Ends the running attempt at its next step. `remove` allows another. */
  isInterrupted = false;
  readonly #log: Log;
  readonly #target: LogDirectory;
  readonly #path: string;
  /** By base offset, which names the files. After a deletion or a reset, a new segment may have that of an old one. */
  readonly #segments = new Map<Offset, CopiedSegment>();
  /** The generation of the log from which the segments were copied. */
  #generation: number | undefined;
  /** Set once the target may have a directory with the replica's own name. */
  #installedPath: string | undefined;

  constructor(log: Log, target: LogDirectory) {
    this.#log = log;
    this.#target = target;
    this.#path = target.retiredPath(target.replicas.pathOf(log), 'future');
  }

  /** False if the log was truncated or compacted since the copy began, so that it must begin again (O13). */
  get isCurrent(): boolean {
    return this.#generation === this.#log.generation;
  }

  get bytesLeft(): number {
    return this.#log.segments.reduce((sum, segment) => sum + segment.bytes - this.#bytesOf(segment), 0);
  }

  /** The offset after the last segment that is copied completely. */
  get endOffset(): number {
    const { segments, segmentsEndOffset } = this.#log;
    return segments.find((segment) => this.#bytesOf(segment) < segment.bytes)?.baseOffset ?? segmentsEndOffset;
  }

  /** Why the move cannot go on, if it cannot. */
  get obstacle(): IoError | undefined {
    const { failure, isDeleting } = this.#log;
    return this.isCanceled || isDeleting || failure !== undefined ? CANCELED : this.#target.failure;
  }

  /** Copies and flushes what the log has written so far, while it accepts more. */
  async catchUp(pace: Pace): Promise<void> {
    const { files } = this.#log;
    this.#check();
    if (!this.isCurrent) await this.#begin();
    for (const segment of [...files.segments]) {
      try {
        if (!this.isCurrent) return;
        await this.#copyBatches(segment, pace);
        // A closed segment's indexes are final once they are saved.
        if (segment !== files.last && !segment.hasNewIndexes) await this.#copyIndexes(segment);
      } catch (error) {
        // The error of a segment that was deleted or truncated meanwhile does not matter.
        if (this.isCurrent && files.segments.includes(segment)) throw error;
      }
    }
  }

  /** Copies the rest, and gives the copy the replica's name. It is durable when this resolves. No write may run. */
  async install(): Promise<void> {
    const { files: source, directory } = this.#log;
    const { files, replicas, path } = this.#target;
    if (!source.exists) return await files.remove(this.#path);
    const present = new Set(source.segments);
    for (const copied of this.#segments.values()) if (!present.has(copied.source)) await this.#remove(copied);
    for (const segment of source.segments) {
      await this.#copyBatches(segment, () => Promise.resolve());
      await this.#copyIndexes(segment);
    }
    for (const name of (await directory.files.list(source.path)) ?? [])
      if (OTHER_FILES.test(name)) await this.#copyFile(name);
    await files.syncDirectory(this.#path);
    this.#check();
    await replicas.make(this.#log); // This chooses a name that no other topic has.
    this.#installedPath = replicas.pathOf(this.#log);
    await files.remove(this.#installedPath);
    await files.rename(this.#path, this.#installedPath);
    await files.syncDirectory(path);
  }

  /** Removes a copy that has not become the replica. */
  async remove(): Promise<void> {
    const { files, path } = this.#target;
    this.isInterrupted = false;
    this.#generation = undefined;
    this.#segments.clear();
    await files.remove(this.#path);
    if (this.#installedPath === undefined) return;
    await files.remove(this.#installedPath);
    await files.syncDirectory(path);
    this.#installedPath = undefined;
  }

  async #begin(): Promise<void> {
    this.#segments.clear();
    await this.#target.files.remove(this.#path);
    await this.#target.files.makeDirectory(this.#path);
    this.#generation = this.#log.generation;
  }

  #bytesOf(segment: LogSegment): number {
    const copied = this.#segments.get(segment.baseOffset);
    return copied?.source === segment ? copied.bytes : 0;
  }

  async #copyBatches(segment: LogSegment, pace: Pace): Promise<void> {
    const earlier = this.#segments.get(segment.baseOffset);
    if (earlier !== undefined && earlier.source !== segment) await this.#remove(earlier);
    const end = segment.bytes;
    if (earlier?.source === segment && earlier.bytes === end) return;
    const copied = { source: segment, bytes: this.#bytesOf(segment), hasIndexes: false };
    this.#segments.set(segment.baseOffset, copied);
    const file = await this.#target.files.open(`${this.#path}/${fileName(segment.baseOffset, 'log')}`, 'write');
    try {
      for (let blocks = 1; copied.bytes < end && this.#log.files.segments.includes(segment); blocks++) {
        const length = Math.min(BLOCK_BYTES, end - copied.bytes);
        await pace(length);
        this.#check();
        const block = await segment.file.use((source) => readAt(source, copied.bytes, length));
        if (block.length < length) {
          // A running truncation raises the generation only after it has shortened the file.
          await this.#log.runExclusive(() => Promise.resolve());
          throw { code: 'EBADMSG', message: `${segment.file.path} ends too early` };
        }
        await this.#write(file, block, copied.bytes);
        copied.bytes += length;
        if ((blocks * BLOCK_BYTES) % FLUSH_BYTES === 0) await fdatasync(file);
      }
      await fdatasync(file);
    } finally {
      await file.close();
    }
  }

  #write(file: FileHandle, block: Buffer, position: number): Promise<void> {
    const diskFull = this.#target.reserve.take(block.length, this);
    if (diskFull !== undefined) return Promise.reject(diskFull);
    return new Promise((resolve, reject) => {
      file.writev([block], position, (error) => (error ? reject(error) : resolve()));
    });
  }

  async #copyIndexes(segment: LogSegment): Promise<void> {
    const copied = this.#segments.get(segment.baseOffset)!;
    if (copied.hasIndexes || copied.bytes < segment.bytes) return;
    await this.#log.files.saved();
    const wereSaved = segment.areIndexesSaved;
    for (const kind of INDEX_KINDS) await this.#copyFile(fileName(segment.baseOffset, kind));
    copied.hasIndexes = wereSaved && segment.areIndexesSaved;
  }

  async #copyFile(name: string): Promise<void> {
    this.#check();
    const { directory, files } = this.#log;
    const contents = await directory.files.readFile(`${files.path}/${name}`);
    if (contents !== undefined) await this.#target.files.replaceFile(`${this.#path}/${name}`, contents);
  }

  async #remove({ source: { baseOffset } }: CopiedSegment): Promise<void> {
    for (const kind of SEGMENT_KINDS) await this.#target.files.remove(`${this.#path}/${fileName(baseOffset, kind)}`);
    this.#segments.delete(baseOffset);
  }

  #check(): void {
    const { obstacle } = this;
    if (obstacle !== undefined || this.isInterrupted) throw obstacle ?? CANCELED;
  }
}
