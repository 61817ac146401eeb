// Operations on the chunks that wait to be written.
import type { Offset } from '@moldau/core';
import { baseOffset } from '@moldau/records';
import { Chunk } from '../read/batch-cache.ts';
import { SEGMENT_OFFSETS_MAX } from '../segment/log-segment.ts';

/** The base offset for a new segment. It includes a compaction gap before the first batch, if the offsets fit. */
export function firstOffset({ from, next, bytes }: Chunk): Offset {
  const first = baseOffset(bytes);
  return next - from > SEGMENT_OFFSETS_MAX ? first : (Math.min(from, first) as Offset);
}

/** Splits a chunk of batches that spans more offsets than one segment can index. Usually there is only one part. */
export function partsBySegment(chunk: Chunk): Chunk[] {
  const parts: Chunk[] = [];
  for (let rest = chunk; ; ) {
    const part = rest.cut((firstOffset(rest) + SEGMENT_OFFSETS_MAX) as Offset) ?? rest;
    parts.push(part);
    if (part === rest) return parts;
    rest = new Chunk(part.next, rest.next, rest.bytes.subarray(part.bytes.length));
  }
}

export function bytesOf(chunks: readonly Chunk[]): number {
  return chunks.reduce((sum, chunk) => sum + chunk.bytes.length, 0);
}

export function truncateChunks(chunks: readonly Chunk[], offset: Offset): Chunk[] {
  return chunks.flatMap((chunk) => (chunk.from >= offset ? [] : (chunk.cut(offset) ?? [])));
}
