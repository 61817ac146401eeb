import type { FileHandle, Offset } from '@moldau/core';
import { Chunk } from '../read/batch-cache.ts';
import type { LogSegment } from '../segment/log-segment.ts';

/**
 * Batches that the journal has, and that a log writes to its active segment later, with one call. Their position is
 * fixed by the journal, and they may be acknowledged already. So, like a running write, they are not truncated in
 * memory: they reach the file first (S15). The batch cache keeps their memory until then.
 */
export class DeferredWrite {
  readonly segment: LogSegment;
  /** The writer's generation when the batches were appended. */
  readonly generation: number;
  /** The position in the segment after the last batch. */
  end: number;
  /** Whether the batches must be written now. */
  isDue = false;
  readonly #chunks: Chunk[] = [];
  /** The last chunk, unless a running write uses it. */
  #growing: Chunk | undefined;

  /** The segment's file must be open. It stays open until `release`, so that the write needs no file descriptor. */
  constructor(segment: LogSegment, generation: number) {
    this.segment = segment;
    this.generation = generation;
    this.end = segment.bytes;
    segment.file.hold();
  }

  get bytes(): number {
    return this.end - this.segment.bytes;
  }

  /** The cache copies small batches next to each other, so most of them only extend the last chunk. */
  add({ from, next, bytes }: Chunk): void {
    const { buffer, byteOffset, length } = bytes;
    let last = this.#growing;
    if (last?.memory.buffer !== buffer || last.memory.byteOffset + last.length !== byteOffset) {
      last = new Chunk(from, next, Buffer.from(buffer, byteOffset));
      last.length = 0;
      this.#chunks.push(last);
      this.#growing = last;
    }
    last.length += length;
    last.next = next;
    this.end += length;
  }

  /** Returns what to write now. Batches that are added meanwhile wait for the next write. */
  begin(): { readonly file: FileHandle; readonly buffers: Buffer[]; readonly next: Offset } {
    const { segment } = this;
    this.#growing = undefined;
    this.isDue = false;
    segment.unflushed ??= segment.file.hold()!;
    return {
      file: segment.unflushed,
      buffers: this.#chunks.map(({ bytes }) => bytes),
      next: this.#chunks.at(-1)!.next,
    };
  }

  /** Called when the buffers of `begin` are written. */
  written(buffers: readonly Buffer[]): void {
    this.#chunks.splice(0, buffers.length);
  }

  release(): void {
    this.segment.file.release();
  }
}
