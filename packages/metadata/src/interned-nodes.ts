import type { NodeId } from '@moldau/core';

const SLOTS = 1024;
const NO_NODES: readonly NodeId[] = [];

/**
 * A direct-mapped cache with one list per slot. A new list overwrites the one in its slot, so the cache never grows.
 */
const slots: (readonly NodeId[])[] = new Array(SLOTS).fill(NO_NODES);

/**
 * Returns a shared array for equal lists of node ids. A partition has seven such lists, and ten thousand partitions on
 * a few brokers need only a handful of distinct ones.
 */
export function internedNodes(nodes: readonly number[]): readonly NodeId[] {
  if (nodes.length === 0) return NO_NODES;
  let hash = nodes.length;
  for (const id of nodes) hash = Math.imul(hash, 31) + id;
  const index = hash & (SLOTS - 1);
  const known = slots[index]!;
  if (known.length === nodes.length && nodes.every((id, i) => id === known[i])) return known;
  const list = nodes.slice() as NodeId[]; // The copy drops the decoded array's spare capacity.
  slots[index] = list;
  return list;
}
