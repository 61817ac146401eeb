import type { FileHandle, FileSystem, IoDone, IoError, LeaderEpoch, Offset } from '@moldau/core';
import type { SnapshotId, SnapshotWriter } from '@moldau/raft';

const SUFFIX = '.checkpoint';
const PART = '.part';

/**
 * The metadata snapshots. As in Kafka, they are named `<offset>-<epoch>.checkpoint` and lie beside the log's segments.
 */
export class SnapshotFiles {
  readonly #files: FileSystem;
  readonly #directory: string;
  readonly #obsolete: SnapshotId[] = [];
  /** The complete snapshots, oldest first. */
  readonly #snapshots: SnapshotId[];

  private constructor(files: FileSystem, directory: string, snapshots: SnapshotId[]) {
    this.#files = files;
    this.#directory = directory;
    this.#snapshots = snapshots;
  }

  /** Lists the snapshots in the directory, and removes incomplete ones. */
  static async open(files: FileSystem, directory: string): Promise<SnapshotFiles> {
    const names = (await files.list(directory)) ?? [];
    for (const name of names) if (name.endsWith(SUFFIX + PART)) await files.remove(`${directory}/${name}`);
    const snapshots = names.filter((name) => name.endsWith(SUFFIX)).map(idOf);
    snapshots.sort((a, b) => a.endOffset - b.endOffset);
    return new SnapshotFiles(files, directory, snapshots);
  }

  get latest(): SnapshotId | undefined {
    return this.#snapshots.at(-1);
  }

  endingAt(offset: Offset): SnapshotId | undefined {
    return this.#snapshots.find(({ endOffset }) => endOffset === offset);
  }

  /** Reads a whole snapshot. Its size is that of the metadata image, not of the log. */
  readWhole(id: SnapshotId): Promise<Buffer | undefined> {
    return this.#files.readFile(this.#path(id));
  }

  read(
    id: SnapshotId,
    position: number,
    maxBytes: number,
    done: (error: IoError | null, part?: { readonly size: number; readonly bytes: Buffer }) => void,
  ): void {
    const readPart = async (file: FileHandle) => {
      const size = await file.size();
      const bytes = Buffer.alloc(Math.max(0, Math.min(maxBytes, size - position)));
      const read = await new Promise<number>((resolve, reject) => {
        file.read(bytes, position, (error, bytesRead) => (error ? reject(error) : resolve(bytesRead)));
      });
      return { size, bytes: bytes.subarray(0, read) };
    };
    this.#files
      .open(this.#path(id), 'read')
      .then((file) => readPart(file).finally(() => file.close()))
      .then((part) => done(null, part), done);
  }

  write(id: SnapshotId): SnapshotWriter {
    return new SnapshotFileWriter(this.#files, this.#directory, this.#path(id), () => {
      this.#snapshots.push(id);
      this.#snapshots.sort((a, b) => a.endOffset - b.endOffset);
    });
  }

  /** Keeps the snapshot that ends at `offset`, and all newer ones. */
  deleteBefore(offset: Offset): void {
    while (this.#snapshots.length > 1 && this.#snapshots[0]!.endOffset < offset)
      this.#obsolete.push(this.#snapshots.shift()!);
    // A file that cannot be removed waits for the next call.
    for (const id of this.#obsolete.splice(0)) this.#files.remove(this.#path(id)).catch(() => this.#obsolete.push(id));
  }

  #path({ endOffset, epoch }: SnapshotId): string {
    return `${this.#directory}/${String(endOffset).padStart(20, '0')}-${String(epoch).padStart(10, '0')}${SUFFIX}`;
  }
}

/** Writes a temporary file, flushes it and renames it, so that a snapshot appears atomically. */
class SnapshotFileWriter implements SnapshotWriter {
  readonly #files: FileSystem;
  readonly #directory: string;
  readonly #path: string;
  readonly #finished: () => void;
  #file: Promise<FileHandle>;
  #position = 0;

  constructor(files: FileSystem, directory: string, path: string, finished: () => void) {
    this.#files = files;
    this.#directory = directory;
    this.#path = path;
    this.#finished = finished;
    this.#file = this.#begin();
    this.#file.catch(() => {}); // the first append reports the error
  }

  append(bytes: Buffer, done: IoDone): void {
    const position = this.#position;
    this.#position += bytes.length;
    this.#file.then((file) => file.writev([bytes], position, done), done);
  }

  finish(done: IoDone): void {
    this.#publish().then(() => {
      this.#finished();
      done(null);
    }, done);
  }

  abandon(): void {
    this.#file
      .then((file) => file.close())
      .then(() => this.#files.remove(this.#path + PART))
      .catch(() => {}); // the next start removes it
  }

  async #begin(): Promise<FileHandle> {
    await this.#files.makeDirectory(this.#directory);
    await this.#files.remove(this.#path + PART);
    return this.#files.open(this.#path + PART, 'write');
  }

  async #publish(): Promise<void> {
    const file = await this.#file;
    await new Promise<void>((resolve, reject) => file.fdatasync((error) => (error ? reject(error) : resolve())));
    await file.close();
    await this.#files.rename(this.#path + PART, this.#path);
    await this.#files.syncDirectory(this.#directory);
  }
}

function idOf(name: string): SnapshotId {
  const [endOffset, epoch] = name.slice(0, -SUFFIX.length).split('-').map(Number);
  return { endOffset: endOffset as Offset, epoch: epoch as LeaderEpoch };
}
