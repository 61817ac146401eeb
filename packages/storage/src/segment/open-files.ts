import type { FileHandle, FileSystem, IoError, Offset } from '@moldau/core';
import { SoundRuns, type SoundRunsPool } from './sound-runs.ts';
import { WatchedFile } from './watched-file.ts';

/** The files of a directory that are open, at most so many plus those in use; the least recently used is closed first. */
export class OpenFiles {
  readonly files: FileSystem;
  readonly soundRuns: SoundRunsPool;
  readonly #idleMax: number;
  /** In order of last use. */
  readonly #idle = new Set<OpenFile>();

  constructor(files: FileSystem, idleMax: number, soundRuns: SoundRunsPool) {
    this.files = files;
    this.soundRuns = soundRuns;
    this.#idleMax = idleMax;
  }

  used(file: OpenFile): void {
    this.#idle.delete(file);
  }

  unused(file: OpenFile): void {
    this.#idle.add(file);
    if (this.#idle.size <= this.#idleMax) return;
    for (const oldest of this.#idle) {
      void oldest.close();
      return;
    }
  }
}

/** The file of one segment, opened when somebody needs it and kept open while somebody does. */
export class OpenFile {
  path: string;
  readonly sound: SoundRuns;
  /** No page behind was ever lent to a socket: see `cutFile`. */
  lentBytes = 0;
  readonly #pool: OpenFiles;
  #handle: FileHandle | undefined;
  #opening: Promise<FileHandle> | undefined;
  #users = 0;
  #retired = false;

  constructor(pool: OpenFiles, path: string, baseOffset: Offset) {
    this.#pool = pool;
    this.path = path;
    this.sound = new SoundRuns(pool.soundRuns, baseOffset);
  }

  /** If the file is open; for this event only, unless it is held. */
  get handle(): FileHandle | undefined {
    return this.#handle;
  }

  /** The handle if the file is open; then `release` it afterwards. */
  hold(): FileHandle | undefined {
    if (this.#handle !== undefined && this.#users++ === 0) this.#pool.used(this);
    return this.#handle;
  }

  /** Creates the file where there is none. `release` afterwards, unless it rejects. */
  async open(): Promise<FileHandle> {
    if (this.#retired) throw { code: 'ENOENT', message: `${this.path} is on its way out` } satisfies IoError;
    this.#users++;
    this.#pool.used(this);
    try {
      this.#opening ??= this.#pool.files.open(this.path, 'write').then((file) => new WatchedFile(file, this.sound));
      this.#handle = await this.#opening;
      return this.#handle;
    } catch (error) {
      this.#users--;
      this.#opening = undefined;
      throw error;
    }
  }

  release(): void {
    if (--this.#users > 0) return;
    if (this.#retired) void this.close();
    else this.#pool.unused(this);
  }

  async use<Result>(work: (handle: FileHandle) => Promise<Result>): Promise<Result> {
    const handle = await this.open();
    try {
      return await work(handle);
    } finally {
      this.release();
    }
  }

  /** Closes it now, or when its last user is done. Nobody opens it again, so the path may be renamed afterwards. */
  async retire(): Promise<void> {
    this.#retired = true;
    this.sound.forget();
    await this.#opening?.catch(() => undefined);
    if (this.#users === 0) await this.close();
  }

  /** Only while nobody uses it. What was written and matters has been flushed: an error says nothing any more. */
  async close(): Promise<void> {
    const handle = this.#handle;
    this.#handle = undefined;
    this.#opening = undefined;
    this.#pool.used(this);
    await handle?.close().catch(() => undefined);
  }
}

export function fdatasync(file: FileHandle): Promise<void> {
  return new Promise((resolve, reject) => file.fdatasync((error) => (error ? reject(error) : resolve())));
}
