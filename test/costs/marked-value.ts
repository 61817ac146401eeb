/** The byte whose copies are counted. */
export const MARK = 0xa5;

/**
 * The start of a large request arrives before the node knows its size, in pieces that the kernel chooses. How much of
 * it is copied varies between runs, up to the size of the shared read buffer, so that part has no marks.
 */
const UNMARKED_BYTES = 256 * 1024;

export function markedValue(bytes: number): Buffer {
  return Buffer.alloc(bytes).fill(MARK, bytes - marksOf(bytes));
}

export function marksOf(bytes: number): number {
  return bytes > UNMARKED_BYTES ? bytes - UNMARKED_BYTES : bytes;
}
