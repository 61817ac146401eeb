import { type IoError, type Offset, runAfter, type Timer } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import { type Ballast, BLOCK_BYTES } from '../journal/ballast.ts';
import { Chunk } from '../read/batch-cache.ts';
import type { LogSegment } from '../segment/log-segment.ts';

/** How the writer follows a deferred write. The calls are synchronous with its completion. */
export interface DeferredOutcome {
  /** The segment may now end with partial data. */
  failed(segment: LogSegment): void;
  /** Must add the buffers to the segment's size. */
  written(segment: LogSegment, buffers: readonly Buffer[]): void;
  /** `generation` is that of the writer when the batches were appended. */
  reached(next: Offset, generation: number): void;
}

/**
 * Batches that the journal has, and that a log writes to its active segment later, with one call. Their position is
 * fixed by the journal, and they may be acknowledged already. So, like a running write, they are not truncated in
 * memory: they reach the file first (S15). The batch cache keeps their memory until then.
 */
export class DeferredWrite {
  /** Undefined while nothing is deferred. Its file stays open, so that the write needs no file descriptor. */
  segment: LogSegment | undefined;
  /** Whether the batches must be written now. */
  isDue = false;
  isWriting = false;
  readonly #onDue: () => void;
  #generation = 0;
  /** The position in the segment after the last batch. */
  #end = 0;
  #chunks: Chunk[] = [];
  /** The last chunk, unless a running write uses it. */
  #growing: Chunk | undefined;
  #timer: Timer | undefined;
  #ballast: Ballast | undefined;
  #claimedBytes = 0;
  readonly #waiters: PromiseWithResolvers<void>[] = [];

  constructor(onDue: () => void) {
    this.#onDue = onDue;
  }

  get bytes(): number {
    return this.segment === undefined ? 0 : this.#end - this.segment.bytes;
  }

  /** While it is true, no further batch may be deferred. */
  get isAwaited(): boolean {
    return this.#waiters.length > 0;
  }

  /** The segment's file must be open. */
  add({ from, next, bytes }: Chunk, segment: LogSegment, generation: number, directory: LogDirectory): void {
    if (this.segment === undefined) {
      segment.file.hold();
      this.segment = segment;
      this.#generation = generation;
      this.#end = segment.bytes;
    }
    const { buffer, byteOffset, length } = bytes;
    let last = this.#growing;
    // The cache copies small batches next to each other, so most of them only extend the last chunk.
    if (last?.memory.buffer !== buffer || last.memory.byteOffset + last.length !== byteOffset) {
      last = new Chunk(from, next, Buffer.from(buffer, byteOffset));
      last.length = 0;
      this.#chunks.push(last);
      this.#growing = last;
    }
    last.length += length;
    last.next = next;
    this.#end += length;
    const { logBytesMax, deferMs, ballast } = directory.journal!;
    this.#ballast = ballast;
    this.#updateClaim();
    if (this.bytes >= logBytesMax) this.isDue = true;
    this.#timer ??= runAfter(directory, deferMs, () => {
      this.#timer = undefined;
      this.expedite();
    });
  }

  /** Has the writer start the write now, if there is one. */
  expedite(): void {
    if (this.segment === undefined) return;
    this.isDue = true;
    this.#onDue();
  }

  /** Resolves when nothing is deferred anymore. Rejects if the disk is full. A job must not wait for it. */
  whenWritten(): Promise<void> {
    if (this.segment === undefined) return Promise.resolve();
    const waiter = Promise.withResolvers<void>();
    this.#waiters.push(waiter);
    this.expedite();
    return waiter.promise;
  }

  rejectWaiters(error: IoError): void {
    for (const { reject } of this.#waiters.splice(0)) reject(error);
  }

  /** Batches that are added meanwhile wait for the next write. */
  write(outcome: DeferredOutcome): Promise<void> {
    const { segment } = this;
    if (segment === undefined) return Promise.resolve();
    const [chunks, generation] = [this.#chunks, this.#generation];
    const [buffers, { next }] = [chunks.map(({ bytes }) => bytes), chunks.at(-1)!];
    this.#growing = undefined;
    this.isDue = false;
    this.isWriting = true;
    segment.unflushed ??= segment.file.hold()!;
    return new Promise((resolve, reject) => {
      segment.unflushed!.writev(buffers, segment.bytes, (error) => {
        this.isWriting = false;
        if (error) {
          this.isDue = true;
          outcome.failed(segment);
          return reject(error);
        }
        outcome.written(segment, buffers);
        chunks.splice(0, buffers.length);
        if (chunks.length === 0) this.end();
        else this.#updateClaim();
        outcome.reached(next, generation);
        resolve();
      });
    });
  }

  /** Forgets the batches, which are written or no longer needed. */
  end(): void {
    this.segment?.file.release();
    this.segment = undefined;
    this.isDue = false;
    this.#chunks = [];
    this.#growing = undefined;
    this.#updateClaim();
    for (const { resolve } of this.#waiters.splice(0)) resolve();
  }

  stop(): void {
    this.#timer?.cancel();
    this.end();
  }

  #updateClaim(): void {
    const bytes = this.segment === undefined ? 0 : this.bytes + BLOCK_BYTES;
    if (this.#ballast !== undefined) this.#ballast.claimedBytes += bytes - this.#claimedBytes;
    this.#claimedBytes = bytes;
  }
}
