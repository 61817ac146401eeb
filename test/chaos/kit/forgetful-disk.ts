import { spawnSync } from 'node:child_process';
import {
  closeSync,
  existsSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { Skipped } from '../../kit/skipped.ts';
import { type Piece, piecesToUndo } from './unflushed.ts';

const source = join(import.meta.dirname, 'forgetful-disk.c');

/**
 * Lets the machine lose power together with its nodes: whatever was written and not followed by a successful fdatasync is
 * gone. A SIGKILL alone never shows that, for the page cache survives it.
 */
export class ForgetfulDisk {
  /** For the processes whose disk it is. */
  readonly environment: Readonly<Record<string, string>>;
  readonly #directory: string;
  readonly #prefix: string;
  readonly #notes: string;

  /** Forgets what is in directories of `directory` whose names begin with `prefix`. */
  constructor(directory: string, prefix = 'node-') {
    this.#directory = directory;
    this.#prefix = prefix;
    this.#notes = join(directory, `forgetful-${prefix}`);
    mkdirSync(this.#notes);
    const library = `${this.#notes}.so`;
    const { error, status, stderr } = spawnSync('cc', ['-O2', '-shared', '-fPIC', '-o', library, source, '-ldl']);
    if (error !== undefined) throw new Skipped('needs a C compiler named cc');
    if (status !== 0) throw new Error(`cc: ${stderr}`);
    this.environment = {
      LD_PRELOAD: library,
      FORGETFUL_FILES: join(directory, prefix),
      FORGETFUL_NOTES: this.#notes,
      UV_USE_IO_URING: '0', // it would write past the library
    };
  }

  /** The next fdatasync fails with EIO, and what it was for never comes to the disk unless it is written again. */
  failNextFlush(): void {
    writeFileSync(this.#failure, '');
  }

  /** No fdatasync has come since `failNextFlush`. */
  get isToFail(): boolean {
    return existsSync(this.#failure);
  }

  /** Takes the last `failNextFlush` back, if it has not come true. */
  failNoFlush(): void {
    rmSync(this.#failure, { force: true });
  }

  /** To be called while no node runs that has this disk. Answers the number of writes undone, some perhaps in part. */
  forget(): number {
    this.failNoFlush();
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
