import type { FileHandle, Yield } from '@moldau/core';
import { batchBytes, HEADER_BYTES, isControl } from '@moldau/records';

/**
 * Visits the batch that starts at `at` in the read buffer `bytes`, and at `position` in the file. Returns false to stop
 * the scan before this batch. The scan waits if the result is a promise.
 */
export type BatchVisitor = (bytes: Buffer, at: number, position: number) => boolean | Promise<boolean>;

export interface ScanRange {
  readonly from: number;
  readonly to: number;
  /** Read whole batches. If false, only headers and control batches are sure to be loaded. */
  readonly whole: boolean;
  /** Provides the memory for each read. If it reuses memory, `visit` must keep no reference to the bytes. */
  readonly allocate?: ((bytes: number) => Buffer) | undefined;
}

const BLOCK_BYTES = 256 * 1024;

/**
 * Visits the batches of a segment file and returns the position where it stopped: at `to`, where `visit` returned
 * false, or at a batch that has an invalid length or is incomplete.
 */
export async function scanBatches(
  file: FileHandle,
  range: ScanRange,
  visit: BatchVisitor,
  pause: Yield,
): Promise<number> {
  let position = range.from;
  let block: Buffer = Buffer.alloc(0);
  let blockPosition = position;
  const load = async (bytes: number): Promise<boolean> => {
    await pause();
    // The next header comes with a large batch, so that no block has to be read only to learn the next size.
    const length = Math.min(Math.max(bytes + HEADER_BYTES, BLOCK_BYTES), range.to - position);
    blockPosition = position;
    block = await readInto(file, position, range.allocate?.(length) ?? Buffer.allocUnsafeSlow(length));
    return block.length >= bytes;
  };
  while (position + HEADER_BYTES <= range.to) {
    const have = blockPosition + block.length - position;
    if (have < HEADER_BYTES && !(await load(HEADER_BYTES))) break;
    const size = batchBytes(block, position - blockPosition);
    if (size < HEADER_BYTES || position + size > range.to) break;
    const needed = range.whole || isControl(block, position - blockPosition) ? size : HEADER_BYTES;
    if (blockPosition + block.length - position < needed && !(await load(needed))) break;
    const goesOn = visit(block, position - blockPosition, position);
    if (!(typeof goesOn === 'boolean' ? goesOn : await goesOn)) break;
    position += size;
  }
  return position;
}

/** Reads `length` bytes, or fewer at the end of the file. */
export function readAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  return readInto(file, position, Buffer.allocUnsafeSlow(length));
}

/** Reads into `bytes` and returns the part that was filled. */
export function readInto(file: FileHandle, position: number, bytes: Buffer): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    file.read(bytes, position, (error, bytesRead) => {
      if (error) reject(error);
      else resolve(bytesRead === bytes.length ? bytes : bytes.subarray(0, bytesRead));
    });
  });
}
