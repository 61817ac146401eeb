/** Copies `bytes` to position `at` of the buffers, which count as one. Bytes beyond their end are dropped. */
export function scatter(bytes: Buffer, into: readonly Buffer[], at: number): void {
  let start = 0;
  for (const buffer of into) {
    const overlaps = start < at + bytes.length && at < start + buffer.length;
    if (overlaps) bytes.copy(buffer, Math.max(at - start, 0), Math.max(start - at, 0));
    start += buffer.length;
  }
}
