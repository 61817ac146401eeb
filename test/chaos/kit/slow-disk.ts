import { closeSync, openSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { preloadedLibrary } from './preloaded-library.ts';

/** How a disk behaves. Without any option, it is as fast as the real one. */
export interface DiskSpeed {
  /** The write rate, which all threads of a process share. */
  readonly bytesPerSecond?: number;
  /** Whether the write calls take the time, which is the default, or return at once and leave it to the file's flush. */
  readonly paidBy?: 'writes' | 'flushes';
  /** The additional duration of each fsync, fdatasync and O_DSYNC write. Concurrent flushes overlap. */
  readonly flushMs?: number;
  /** The calls that block until the next `set`. `everything` adds writes, reads, truncations and directory changes. */
  readonly hangs?: 'flushes' | 'everything';
}

// slow-disk.c depends on these numbers and on the layout of a row.
const DISKS_MAX = 64;
const ROW_BYTES = 1024;
const SPEED_AT = 4;
const DIRECTORY_AT = 20;
const HANG_CODES = { nothing: 0, flushes: 1, everything: 2 };

/** Makes directories behave like slow or hanging disks, for the processes that start with `environment`. */
export class SlowDisks {
  readonly environment: Readonly<Record<string, string>>;
  readonly #table: string;
  readonly #directories: string[] = [];

  /** Keeps its own two files in `directory`. */
  constructor(directory: string) {
    this.#table = join(directory, 'slow-disks');
    writeFileSync(this.#table, Buffer.alloc(DISKS_MAX * ROW_BYTES));
    this.environment = { ...preloadedLibrary('slow-disk.c', `${this.#table}.so`), SLOW_DISKS: this.#table };
  }

  /**
   * Replaces the behavior of the disk at `directory`, also in running processes. The path must be absolute and free of
   * symbolic links, but need not exist yet. A file belongs to the innermost disk.
   */
  set(directory: string, { bytesPerSecond = 0, paidBy = 'writes', flushMs = 0, hangs }: DiskSpeed = {}): void {
    if (!this.#directories.includes(directory)) this.#directories.push(directory);
    const index = this.#directories.indexOf(directory);
    if (index >= DISKS_MAX) throw new Error(`there can be at most ${DISKS_MAX} slow disks`);
    const speed = [bytesPerSecond, Number(paidBy === 'flushes'), flushMs * 1000, HANG_CODES[hangs ?? 'nothing']];
    const row = index * ROW_BYTES;
    const table = openSync(this.#table, 'r+');
    writeSync(table, directory, row + DIRECTORY_AT);
    writeSync(table, Uint32Array.from(speed), 0, DIRECTORY_AT - SPEED_AT, row + SPEED_AT);
    // The row is marked as used last, so that no process reads half of its directory.
    writeSync(table, Uint32Array.of(1), 0, SPEED_AT, row);
    closeSync(table);
  }
}
