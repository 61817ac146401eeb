import type { FileSystem, IoError } from '@moldau/core';
import { PADDING } from './journal-format.ts';

export const BALLAST_FILE = 'journal.ballast';
/** The batch cache has this size, and holds all deferred batches. */
const BYTES_MAX = 32 * 1024 * 1024;

/**
 * A file of zeros that keeps disk space for deferred writes. If another program filled the disk, they could not be written
 * until the journal is removed, and the journal could not be removed until they are written. Errors are ignored, because
 * no record depends on this file.
 */
export class Ballast {
  readonly #files: FileSystem;
  readonly #path: string;
  #bytes = 0;
  /** The changes of the file run in order. */
  #changed: Promise<void> = Promise.resolve();

  constructor(files: FileSystem, directory: string) {
    this.#files = files;
    this.#path = `${directory}/${BALLAST_FILE}`;
  }

  growTo(bytes: number): void {
    const position = this.#bytes;
    const pieces = Math.ceil((Math.min(bytes, BYTES_MAX) - position) / PADDING.length);
    if (pieces <= 0) return;
    this.#bytes += pieces * PADDING.length;
    void this.#change(async () => {
      const file = await this.#files.open(this.#path, 'write');
      await new Promise<IoError | null>((done) => file.writev(Array(pieces).fill(PADDING), position, done, true));
      await file.close();
    });
  }

  /** Resolves when the space is free. */
  release(): Promise<void> {
    if (this.#bytes === 0) return this.#changed;
    this.#bytes = 0;
    return this.#change(() => this.#files.remove(this.#path));
  }

  #change(work: () => Promise<void>): Promise<void> {
    this.#changed = this.#changed.then(work).catch(() => {});
    return this.#changed;
  }
}
