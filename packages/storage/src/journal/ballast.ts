import { errorFields, type FileSystem, type IoError, type Logger } from '@moldau/core';
import { PADDING } from './journal-format.ts';

export const BALLAST_FILE = 'journal.ballast';
/** Each deferred write may need one more block of the file system than its bytes fill. */
export const BLOCK_BYTES = 4096;
const BYTES_MAX = 32 * 1024 * 1024;

export interface BallastHost {
  readonly files: FileSystem;
  readonly logger: Logger;
  readonly path: string;
}

/**
 * A file of zeros that keeps disk space from other programs. The journal has one for deferred writes: on a full disk, they
 * could not be written until the journal is removed, and the journal could not be removed until they are written. An error
 * only causes a warning, because no record depends on this file.
 */
export class Ballast {
  /** The space that the deferred writes need at present. */
  claimedBytes = 0;
  readonly #files: FileSystem;
  readonly #logger: Logger;
  readonly #path: string;
  #bytes = 0;
  #exists = false;
  #isGrowing = false;
  #isFailing = false;
  /** The changes of the file run in order. */
  #changed: Promise<void> = Promise.resolve();

  constructor({ files, logger, path }: BallastHost, name = BALLAST_FILE) {
    this.#files = files;
    this.#logger = logger;
    this.#path = `${path}/${name}`;
  }

  get exists(): boolean {
    return this.#exists;
  }

  /** Resolves when the changes of the file so far have ended. */
  get settled(): Promise<void> {
    return this.#changed;
  }

  /** Called if an earlier process has left the file. */
  adopt(): void {
    this.#exists = true;
  }

  /** Whether the file has the space for one more deferred write of this size. */
  covers(bytes: number): boolean {
    return this.#exists && this.claimedBytes + bytes + BLOCK_BYTES <= this.#bytes;
  }

  /** Does nothing while the file is growing. After a failure, the next call tries again. */
  growTo(bytes: number): void {
    const wanted = Math.min(bytes, BYTES_MAX);
    if (this.#isGrowing || wanted <= this.#bytes) return;
    this.#isGrowing = true;
    this.#exists = true;
    void this.#change(() => this.#append(wanted).finally(() => (this.#isGrowing = false)));
  }

  /** Resolves when the space is free, or the removal has failed. The next call then tries again. */
  release(): Promise<void> {
    if (!this.#exists) return this.#changed;
    this.#exists = false;
    return this.#change(() => {
      this.#bytes = 0;
      return this.#files.remove(this.#path).catch((error) => {
        this.#exists = true;
        throw error;
      });
    });
  }

  async #append(wanted: number): Promise<void> {
    const pieces = Array<Buffer>(Math.ceil((wanted - this.#bytes) / PADDING.length)).fill(PADDING);
    const file = await this.#files.open(this.#path, 'write');
    const error = await new Promise<IoError | null>((done) => file.writev(pieces, this.#bytes, done, true));
    if (error === null) this.#bytes += pieces.length * PADDING.length;
    await file.close();
    if (error !== null) throw error;
  }

  #change(work: () => Promise<void>): Promise<void> {
    this.#changed = this.#changed.then(work).then(
      () => {
        this.#isFailing = false;
      },
      (error) => {
        if (!this.#isFailing)
          this.#logger.warn('cannot resize a file that reserves disk space; retrying', {
            file: this.#path,
            ...errorFields(error),
          });
        this.#isFailing = true;
      },
    );
    return this.#changed;
  }
}
