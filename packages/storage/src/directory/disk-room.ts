import type { FileSystem, IoError } from '@moldau/core';

const MiB = 1024 * 1024;
const KEPT_BYTES_MAX = 64 * MiB;
/** Of a small disk less is kept. */
const KEPT_SHARE = 0.05;

/**
 * Keeps the end of a disk free for the one log that its node cannot do without: a broker whose metadata log has no room
 * hears of nothing any more, and goes on by what it knew (S8).
 */
export class DiskRoom {
  /** Undefined: nothing is kept. */
  keptFor: object | undefined;
  readonly #files: FileSystem;
  readonly #path: string;
  #kept = 0;
  /** What the other logs may still write, by the last look. */
  #left = Number.POSITIVE_INFINITY;

  constructor(files: FileSystem, path: string) {
    this.#files = files;
    this.#path = path;
  }

  /** Others fill the disk too, and make room: to be called every second or so. */
  look(): void {
    if (this.keptFor === undefined) return;
    this.#files.space(this.#path, (error, space) => {
      if (error !== null || space === undefined) return;
      this.#kept = Math.min(KEPT_BYTES_MAX, space.total * KEPT_SHARE);
      this.#left = space.usable - this.#kept;
    });
  }

  /** Before a write. Undefined: there is room for it. */
  take(bytes: number, log: object): IoError | undefined {
    if (log === this.keptFor) return undefined;
    if (bytes > this.#left) {
      const message = `no room: the last ${Math.ceil(this.#kept / MiB)} MiB of the disk are kept for metadata`;
      return { code: 'ENOSPC', message };
    }
    this.#left -= bytes;
    return undefined;
  }
}
