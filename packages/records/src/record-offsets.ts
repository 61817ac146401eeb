import type { Offset } from '@moldau/core';
import { baseOffset, lastOffsetDelta, recordCountOf } from './batch-header.ts';

/**
 * Returns a function that turns the offset delta of each record, in order, into its offset. A log may contain batches whose deltas
 * were never validated. Their offsets are forced to rise and to stay within the batch; valid deltas are not affected.
 */
export function recordOffsets(batch: Buffer, at: number): (delta: number) => Offset {
  const first = baseOffset(batch, at);
  let lowest = 0;
  let highest = lastOffsetDelta(batch, at) - recordCountOf(batch, at) + 1;
  return (delta) => {
    const bounded = Math.min(Math.max(delta, lowest), highest++);
    lowest = bounded + 1;
    return (first + bounded) as Offset;
  };
}
