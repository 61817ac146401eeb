import type { FileHandle, Yield } from '@moldau/core';
import { readAt } from '../segment/scan-batches.ts';

const BLOCK_BYTES = 1024 * 1024;

/**
 * Writes what stands there once more. When a flush fails, the kernel goes on to take its pages for clean though they are on
 * no disk, and the next process does not hear of it: only what it writes again is covered by a flush of its own.
 */
export async function rewriteRange(file: FileHandle, from: number, to: number, pause: Yield): Promise<void> {
  for (let position = from; position < to; position += BLOCK_BYTES) {
    await pause();
    const bytes = await readAt(file, position, Math.min(BLOCK_BYTES, to - position));
    await new Promise<void>((resolve, reject) =>
      file.writev([bytes], position, (error) => (error ? reject(error) : resolve())),
    );
  }
}
