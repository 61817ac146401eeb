// gzip and zstd can expand a few kilobytes to the size limit of a batch. Touching new memory for each such batch costs
// ten times as much as decompressing it, so a broker reuses one buffer for as long as these batches keep arriving.

/** After this many batches in a row that fit into the scratch buffer, the large buffer is released. */
const SMALL_BATCHES_MAX = 1000;
/** Covers the default size limit of a batch. Larger output is left to the libraries. */
export const LARGE_OUTPUT_BYTES_MAX = 64 * 1024 * 1024;

let buffer: Buffer | undefined;
let smallBatches = 0;

/** Returns a buffer of more than `maxBytes`. The operating system commits only the pages that are written. */
export function largeBuffer(maxBytes: number): Buffer {
  if (buffer === undefined || buffer.length <= maxBytes) buffer = Buffer.allocUnsafeSlow(maxBytes + 1);
  smallBatches = 0;
  return buffer;
}

export function countSmallBatch(): void {
  if (buffer !== undefined && ++smallBatches >= SMALL_BATCHES_MAX) buffer = undefined;
}
