import type { Offset } from '@moldau/core';
import type { ProducerState } from './producer-state.ts';

/** The contents of the two files of a producer snapshot. */
export interface EncodedSnapshot {
  readonly offset: Offset;
  readonly producers: Buffer;
  /** Undefined if no producer has batches. */
  readonly recentBatches: Buffer | undefined;
}

/** The previous snapshot is kept in case the latest is corrupt. */
const LATEST_KEPT = 2;

export function encodeSnapshot(state: ProducerState, offset: Offset): EncodedSnapshot {
  return { offset, producers: state.encode(offset), recentBatches: state.encodeRecent(offset) };
}

/**
 * The latest snapshots, and the last one at or before the start of each segment. From those, a truncation or a deletion
 * rebuilds the state without reading earlier segments. No other is kept below the first segment. Both lists are
 * in increasing order.
 */
export function snapshotsToKeep(snapshots: readonly Offset[], baseOffsets: readonly Offset[]): Offset[] {
  let segment = 0;
  return snapshots.filter((offset, i) => {
    if (i + 1 < snapshots.length && baseOffsets.length > 0 && snapshots[i + 1]! <= baseOffsets[0]!) return false;
    if (i >= snapshots.length - LATEST_KEPT) return true;
    while (segment < baseOffsets.length && baseOffsets[segment]! < offset) segment++;
    return segment < baseOffsets.length && baseOffsets[segment]! < snapshots[i + 1]!;
  });
}
