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
  #exists = false;
  #isGrowing = false;
  /** The changes of the file run in order. */
  #changed: Promise<void> = Promise.resolve();

  constructor(files: FileSystem, directory: string) {
    this.#files = files;
    this.#path = `${directory}/${BALLAST_FILE}`;
  }

  get exists(): boolean {
    return this.#exists;
  }

  /** Does nothing while the file is growing. After a failure, the next call tries again. */
  growTo(bytes: number): void {
    const wanted = Math.min(bytes, BYTES_MAX);
    if (this.#isGrowing || wanted <= this.#bytes) return;
    this.#isGrowing = true;
    this.#exists = true;
    void this.#change(() => this.#append(wanted).finally(() => (this.#isGrowing = false)));
  }

  /** Resolves when the space is free. */
  release(): Promise<void> {
    if (!this.#exists) return this.#changed;
    this.#exists = false;
    return this.#change(() => {
      this.#bytes = 0;
      return this.#files.remove(this.#path);
    });
  }

  async #append(wanted: number): Promise<void> {
    const pieces = Array<Buffer>(Math.ceil((wanted - this.#bytes) / PADDING.length)).fill(PADDING);
    const file = await this.#files.open(this.#path, 'write');
    const error = await new Promise<IoError | null>((done) => file.writev(pieces, this.#bytes, done, true));
    if (error === null) this.#bytes += pieces.length * PADDING.length;
    await file.close();
  }

  #change(work: () => Promise<void>): Promise<void> {
    this.#changed = this.#changed.then(work).catch(() => {});
    return this.#changed;
  }
}
