import type { Offset } from '@moldau/core';

/**
 * Whether compaction can have removed the offsets from `from` up to the batch at `base`. That batch may start at
 * `gapsBelow` itself: earlier releases left no placeholder for an aborted batch right before the end of a pass.
 */
export function isCompactionGap(from: Offset, base: Offset, gapsBelow: number): boolean {
  return base > from && base <= gapsBelow;
}
