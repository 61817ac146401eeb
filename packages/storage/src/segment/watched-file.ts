import type { FileHandle, FilePages, IoDone, IoError, Timestamp } from '@moldau/core';
import type { VerifiedRuns } from './verified-runs.ts';

/** The largest page size of the supported systems. */
const PAGE_BYTES = 64 * 1024;
/** How far beyond a read the kernel may load pages: twice `read_ahead_kb`, which is seldom above 16 MiB. */
const READ_AHEAD_BYTES = 32 * 1024 * 1024;
/** A page that was written this recently is assumed to be in the page cache still. */
const FRESH_MS = 1000;

/**
 * A segment file that keeps track of which ranges are still verified in the page cache (`VerifiedRuns`). A read or
 * write can load evicted pages from disk again, unverified, and the eviction can then no longer be detected. So ranges
 * that have lost a page are forgotten before each such call.
 */
export class WatchedFile implements FileHandle {
  readonly path: string;
  readonly #file: FileHandle;
  readonly #verified: VerifiedRuns;
  #writtenAt = Number.NEGATIVE_INFINITY;

  constructor(file: FileHandle, verified: VerifiedRuns) {
    this.path = file.path;
    this.#file = file;
    this.#verified = verified;
  }

  get pages(): FilePages | undefined {
    return this.#file.pages;
  }

  /** Checks the page in which the write starts, because the kernel reads it back from disk if it was evicted. */
  writev(buffers: readonly Uint8Array[], position: number, done: IoDone): void {
    const now = this.#verified.pool.clock.now();
    if (now - this.#writtenAt >= FRESH_MS) this.#verified.forgetEvicted(this, pageOf(position), position);
    this.#writtenAt = now;
    this.#file.writev(buffers, position, done);
  }

  read(into: Uint8Array, position: number, done: (error: IoError | null, bytesRead: number) => void): void {
    this.#verified.forgetEvicted(this, pageOf(position), position + into.length + READ_AHEAD_BYTES);
    this.#file.read(into, position, done);
  }

  truncate(size: number): Promise<void> {
    this.#verified.forget(pageOf(size));
    return this.#file.truncate(size);
  }

  fdatasync(done: IoDone): void {
    this.#file.fdatasync(done);
  }

  size(): Promise<number> {
    return this.#file.size();
  }

  modifiedAt(): Promise<Timestamp> {
    return this.#file.modifiedAt();
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}

function pageOf(position: number): number {
  return position - (position % PAGE_BYTES);
}
