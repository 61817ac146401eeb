import type { DiskSpace, FileSystem, IoError } from '@moldau/core';

const MiB = 1024 * 1024;
const RESERVE_BYTES_MAX = 64 * MiB;
/** On a small disk, the reserve is limited to this share. */
const RESERVE_SHARE = 0.05;

/**
 * Reserves the last free space of the disk for the metadata log. A broker that cannot append to its metadata log would
 * keep acting on stale metadata (S8).
 */
export class DiskReserve {
  /** The log that may use the reserve. If undefined, nothing is reserved. */
  reservedFor: object | undefined;
  /** The space of the disk as of the last `refresh`, if its file system reports it. */
  space: DiskSpace | undefined;
  readonly #files: FileSystem;
  readonly #path: string;
  #reservedBytes = 0;
  /** How many bytes the other logs may still write, as of the last `refresh`. */
  #availableBytes = Number.POSITIVE_INFINITY;

  constructor(files: FileSystem, path: string) {
    this.#files = files;
    this.#path = path;
  }

  get availableBytes(): number {
    return this.#availableBytes;
  }

  /** Reads the free space, which other processes also change. Call it about once a second. */
  refresh(): void {
    if (this.reservedFor === undefined) return;
    this.#files.space(this.#path, (error, space) => {
      if (error !== null || space === undefined) return;
      this.space = space;
      this.#reservedBytes = Math.min(RESERVE_BYTES_MAX, space.total * RESERVE_SHARE);
      this.#availableBytes = space.usable - this.#reservedBytes;
    });
  }

  /** Called when the disk has turned out to be full. The other logs then write nothing until the next `refresh`. */
  exhaust(): void {
    if (this.space !== undefined) this.#availableBytes = Math.min(this.#availableBytes, 0);
  }

  /** Claims space before a write. Returns an `ENOSPC` error if the write would use the reserve. */
  take(bytes: number, log: object): IoError | undefined {
    if (log === this.reservedFor) return undefined;
    if (bytes > this.#availableBytes) {
      const message = `disk full: the last ${Math.ceil(this.#reservedBytes / MiB)} MiB are reserved for the metadata log`;
      return { code: 'ENOSPC', message };
    }
    this.#availableBytes -= bytes;
    return undefined;
  }
}
