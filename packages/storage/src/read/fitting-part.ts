import type { LeaderEpoch, Offset } from '@moldau/core';
import { baseOffset, batchBytes, leaderEpochOf, nextOffset } from '@moldau/records';
import { Chunk } from './batch-cache.ts';

/** What a log knows of its records without their files. */
interface KnownLog {
  readonly startOffset: Offset;
  readonly gapsBelow: Offset;
  epochAt(offset: Offset): LeaderEpoch;
}

/**
 * The checksum of a batch covers neither its base offset nor its leader epoch. So they are held against the log: offsets
 * follow each other, with gaps only where compaction may have left some, and each epoch is the one that wrote there. Answers
 * the part before the first batch that does not fit; undefined when nothing does.
 */
export function fittingPart(chunk: Chunk, from: Offset, log: KnownLog): Chunk | undefined {
  const { bytes } = chunk;
  let next = from;
  for (let at = 0; at < bytes.length; at += batchBytes(bytes, at)) {
    const base = baseOffset(bytes, at);
    // A reader, or the log itself, may begin within the first batch.
    const isBegun = at === 0 && base < from && nextOffset(bytes, at) > from;
    const follows = isBegun || base === next || (base > next && base < log.gapsBelow);
    const epoch = log.epochAt(Math.max(base, log.startOffset) as Offset);
    // Cut by position: a batch whose offsets have become lower would seem to belong to the part.
    if (!follows || leaderEpochOf(bytes, at) !== epoch)
      return at === 0 ? undefined : new Chunk(chunk.from, next, bytes.subarray(0, at));
    next = nextOffset(bytes, at);
  }
  return chunk;
}
