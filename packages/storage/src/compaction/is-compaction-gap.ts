import type { Offset } from '@moldau/core';

/**
 * Whether compaction can have removed the offsets from `from` up to the batch at `base`. That batch may start at
 * `gapsBelow` itself: a pass ends there if its key map is full, and may have removed an aborted batch just before.
 */
export function isCompactionGap(from: Offset, base: Offset, gapsBelow: number): boolean {
  return base > from && base <= gapsBelow;
}
