import type { NodeId, Offset } from '@moldau/core';
import type { IsrState } from './isr-state.ts';

/**
 * Where the HighWatermark of a leader stands now: at the smallest position over the maximal ISR, the leader included. It
 * never goes back, and it stays while the committed ISR is below the effective minimum (P2, P9; KIP-966).
 * `positionOf` answers NO_OFFSET for a replica not heard of yet.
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
