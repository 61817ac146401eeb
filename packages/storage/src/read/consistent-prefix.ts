import type { LeaderEpoch, Offset } from '@moldau/core';
import { baseOffset, batchBytes, leaderEpochOf, nextOffset } from '@moldau/records';
import { isCompactionGap } from '../compaction/is-compaction-gap.ts';
import { Chunk } from './batch-cache.ts';

/** What a log knows about its batches without reading its files. */
interface KnownLog {
  readonly startOffset: Offset;
  readonly gapsBelow: Offset;
  epochAt(offset: Offset): LeaderEpoch;
}

/**
 * Returns the batches before the first one that contradicts the log, or undefined if there are none. A checksum covers
 * neither the base offset nor the leader epoch. So offsets must be consecutive, except for compaction gaps, and each
 * epoch must match the leader epoch cache.
 */
export function consistentPrefix(chunk: Chunk, from: Offset, log: KnownLog): Chunk | undefined {
  const { bytes } = chunk;
  let next = from;
  for (let at = 0; at < bytes.length; at += batchBytes(bytes, at)) {
    const base = baseOffset(bytes, at);
    // The read, or the log itself, may start in the middle of the first batch.
    const isBegun = at === 0 && base < from && nextOffset(bytes, at) > from;
    const follows = isBegun || base === next || isCompactionGap(next, base, log.gapsBelow);
    const epoch = log.epochAt(Math.max(base, log.startOffset) as Offset);
    // Slice by position, not by offset: a batch whose offset is too low would otherwise be included.
    if (!follows || leaderEpochOf(bytes, at) !== epoch)
      return at === 0 ? undefined : new Chunk(chunk.from, next, bytes.subarray(0, at));
    next = nextOffset(bytes, at);
  }
  return chunk;
}
