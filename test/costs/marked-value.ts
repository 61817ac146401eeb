/** The byte whose copies are counted. */
export const MARK = 0xa5;

/**
 * The start of a large request arrives before anybody knows its size, in as many pieces as the kernel likes: how much of it is
 * copied differs from run to run. The room that all sockets read into bounds it.
 */
const UNMARKED_BYTES = 256 * 1024;

export function markedValue(bytes: number): Buffer {
  return Buffer.alloc(bytes).fill(MARK, bytes - marksOf(bytes));
}

export function marksOf(bytes: number): number {
  return bytes > UNMARKED_BYTES ? bytes - UNMARKED_BYTES : bytes;
}
