import type { Readable } from 'node:stream';

/** Removes and returns all bytes that the stream has buffered. Without a length, `read` returns only one chunk in Node 26. */
export function readBuffered(stream: Readable): Buffer | null {
  return stream.read(stream.readableLength);
}

/**
 * Returns the first `length` bytes without consuming them, or null until they have arrived. A stream that has ended may return
 * fewer. The buffer is left as one chunk: HTTP/2 in Node 26 throws if a second buffered chunk follows an invalid one.
 */
export function peekBuffered(stream: Readable, length: number): Buffer | null {
  // If fewer than `length` bytes are buffered, this `read` takes none. Taking them and putting them back would emit
  // `readable` again, in an endless loop.
  const all: Buffer | null = stream.read(Math.max(length, stream.readableLength));
  if (all === null) return null;
  stream.unshift(all);
  return all.subarray(0, length);
}
