import type { NodeId, Offset } from '@moldau/core';
import type { IsrState } from './isr-state.ts';

/**
 * A leader's new high watermark: the smallest offset in the maximal ISR, including the leader. It never decreases, and
 * does not advance while the committed ISR is below the effective minimum (P2, P9, KIP-966). `positionOf` returns
 * NO_OFFSET for a replica that has not reported yet.
 */
export function advanceHighWatermark(
  current: Offset,
  isr: IsrState,
  minInsyncReplicas: number,
  positionOf: (id: NodeId) => Offset,
): Offset {
  if (isr.isr.length < minInsyncReplicas || isr.isr.length === 0) return current;
  let smallest = Number.MAX_SAFE_INTEGER as Offset;
  for (const id of isr.maximalIsr) smallest = Math.min(smallest, positionOf(id)) as Offset;
  return smallest > current ? smallest : current;
}
