import type { FileHandle, FilePages, IoDone, IoError, Timestamp } from '@moldau/core';
import type { SoundRuns } from './sound-runs.ts';

/** The largest page that a system has. */
const PAGE_BYTES = 64 * 1024;
/** The kernel reads up to twice its `read_ahead_kb` more than it was asked for. That is 128 as a rule, and seldom above 16,384. */
const READ_AHEAD_BYTES = 32 * 1024 * 1024;
/** No system gives up a page that was written less than this time ago. */
const FRESH_MS = 1000;

/**
 * A segment file that keeps its SoundRuns true. A read or a write may bring pages from the disk that nobody checks, and afterwards
 * they look as if they had never left: so runs that lack a page are forgotten before.
 */
export class WatchedFile implements FileHandle {
  readonly path: string;
  readonly #file: FileHandle;
  readonly #sound: SoundRuns;
  #writtenAt = Number.NEGATIVE_INFINITY;

  constructor(file: FileHandle, sound: SoundRuns) {
    this.path = file.path;
    this.#file = file;
    this.#sound = sound;
  }

  get pages(): FilePages | undefined {
    return this.#file.pages;
  }

  /** The page in which a write begins is read first if it has left. */
  writev(buffers: readonly Uint8Array[], position: number, done: IoDone): void {
    const now = this.#sound.pool.clock.now();
    if (now - this.#writtenAt >= FRESH_MS) this.#sound.forgetAbsent(this, pageOf(position), position);
    this.#writtenAt = now;
    this.#file.writev(buffers, position, done);
  }

  read(into: Uint8Array, position: number, done: (error: IoError | null, bytesRead: number) => void): void {
    this.#sound.forgetAbsent(this, pageOf(position), position + into.length + READ_AHEAD_BYTES);
    this.#file.read(into, position, done);
  }

  truncate(size: number): Promise<void> {
    this.#sound.forget(pageOf(size));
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
