import type { FileHandle, Yield } from '@moldau/core';
import { readAt } from '../segment/scan-batches.ts';

const BLOCK_BYTES = 1024 * 1024;

/**
 * Rewrites a range of a file with its own contents. After a failed flush the kernel marks the pages clean although they
 * never reached the disk, and the next process sees no error. Only writing the pages again makes the next flush include
 * them.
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
