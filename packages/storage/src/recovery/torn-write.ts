import type { Offset } from '@moldau/core';
import { baseOffset, batchBytes, checkBatch, HEADER_BYTES } from '@moldau/records';

const SECTOR_BYTES = 512;
const MAGIC_AT = 16;
const FORMAT = 2;

/**
 * Whether the broken batch at the start of `bytes` is what a power cut leaves of a write that was never flushed: the file
 * ends within it, or a sector is still as it was when the file grew, all zeros. Any part of such writes may be missing
 * while later ones are there, so what follows tells nothing (S1). A batch that is all there and yet wrong was damaged
 * after it had been written (S4).
 */
export function isTornWrite(bytes: Buffer, position: number): boolean {
  const declared = bytes.length >= HEADER_BYTES ? batchBytes(bytes) : Number.POSITIVE_INFINITY;
  if (declared > bytes.length) return true;
  const end = Math.max(declared, HEADER_BYTES);
  for (let from = 0; from < end; ) {
    const to = Math.min(from + SECTOR_BYTES - ((position + from) % SECTOR_BYTES), end);
    if (isZero(bytes, from, to)) return true;
    from = to;
  }
  return false;
}

/** Whether a sound batch at or after that offset begins anywhere behind the first byte. */
export function soundBatchFollows(bytes: Buffer, offset: Offset): boolean {
  for (let at = 1; at + HEADER_BYTES <= bytes.length; at++) {
    if (bytes[at + MAGIC_AT] !== FORMAT || !(baseOffset(bytes, at) >= offset)) continue;
    if (checkBatch(bytes, at, bytes.length) === undefined) return true;
  }
  return false;
}

function isZero(bytes: Buffer, from: number, to: number): boolean {
  for (let at = from; at < to; at++) if (bytes[at] !== 0) return false;
  return true;
}
