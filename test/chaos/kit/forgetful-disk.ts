import {
  closeSync,
  existsSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { preloadedLibrary } from './preloaded-library.ts';
import { type Piece, piecesToUndo } from './unflushed.ts';

/**
 * Simulates power loss: every write that no successful fdatasync has covered is undone. SIGKILL alone never shows a
 * missing flush, because the page cache survives it.
 */
export class ForgetfulDisk {
  /** The environment for the processes that use this disk. */
  readonly environment: Readonly<Record<string, string>>;
  readonly #directory: string;
  readonly #prefix: string;
  readonly #notes: string;

  /** Tracks the subdirectories of `directory` whose names begin with `prefix`. */
  constructor(directory: string, prefix = 'node-') {
    this.#directory = directory;
    this.#prefix = prefix;
    this.#notes = join(directory, `forgetful-${prefix}`);
    mkdirSync(this.#notes);
    this.environment = {
      ...preloadedLibrary('forgetful-disk.c', `${this.#notes}.so`),
      FORGETFUL_FILES: join(directory, prefix),
      FORGETFUL_NOTES: this.#notes,
    };
  }

  /**
   * Makes the next fdatasync of a file whose name contains `namePart` fail with EIO. Its pages never become durable
   * unless they are written again.
   */
  failNextFlush(namePart = ''): void {
    // The rename keeps a node from reading the request before it has its text.
    writeFileSync(`${this.#failure}.new`, namePart);
    renameSync(`${this.#failure}.new`, this.#failure);
  }

  /** Whether no fdatasync has happened since `failNextFlush`. */
  get isFailurePending(): boolean {
    return existsSync(this.#failure);
  }

  /** Cancels `failNextFlush` if no flush has failed yet. */
  cancelFailure(): void {
    rmSync(this.#failure, { force: true });
  }

  /** Undoes the unflushed writes, some perhaps in part, and returns their number. No node may be using the disk. */
  forget(): number {
    this.cancelFailure();
    const notes = new Map<string, Buffer[]>();
    for (const name of readdirSync(this.#notes).sort()) {
      const inode = name.split('-')[0]!;
      const path = join(this.#notes, name);
      notes.set(inode, [...(notes.get(inode) ?? []), readFileSync(path)]);
      rmSync(path);
    }
    let undone = 0;
    for (const path of this.#files()) {
      const { writes, size, pieces } = piecesToUndo(notes.get(String(statSync(path).ino)) ?? []);
      undone += writes;
      if (pieces.length > 0 || size !== undefined) restore(path, pieces, size);
    }
    return undone;
  }

  get #failure(): string {
    return join(this.#notes, 'fail');
  }

  #files(): string[] {
    const directories = readdirSync(this.#directory, { withFileTypes: true }).filter(
      (entry) => entry.isDirectory() && entry.name.startsWith(this.#prefix),
    );
    return directories.flatMap(({ name }) => {
      const entries = readdirSync(join(this.#directory, name), { recursive: true, withFileTypes: true });
      return entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
    });
  }
}

function restore(path: string, pieces: readonly Piece[], size: number | undefined): void {
  const file = openSync(path, 'r+');
  for (const { at, bytes } of pieces) writeSync(file, bytes, 0, bytes.length, at);
  if (size !== undefined) ftruncateSync(file, size);
  closeSync(file);
}
