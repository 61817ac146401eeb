import type { NodeId } from '@moldau/core';

/** What a partition has appended and not yet committed. */
export interface Backlog {
  readonly bytes: number;
  /** The age of its oldest part. */
  readonly waitedMs: number;
  /** The in-sync replicas, including the leader. */
  readonly replicas: readonly NodeId[];
  /** Those of them that hold the high watermark back. */
  readonly lagging: readonly NodeId[];
}

/** The limit for all partitions that make progress, whose backlog a slow disk would leave in memory. */
const FLOWING_BYTES_MAX = 8 * 1024 * 1024;
const STALLED_AFTER_MS = 1000;
/** A broker for which stalled partitions have this backlog counts as stalled for all of its partitions. */
const STALLED_BYTES_MAX = 32 * 1024 * 1024;

/**
 * Returns the partitions of one fetcher whose backlog lets them fetch. A stalled partition rests, and its backlog
 * counts only against the broker that it waits for, so that the others go on and memory stays limited.
 */
export function withinBacklogLimits<Copy extends { readonly backlog: Backlog }>(copies: Iterable<Copy>): Copy[] {
  const flowing = new Map<Copy, Backlog>();
  const stalledBytes = new Map<NodeId, number>();
  let flowingBytes = 0;
  for (const copy of copies) {
    const { backlog } = copy;
    if (backlog.waitedMs < STALLED_AFTER_MS) {
      flowing.set(copy, backlog);
      flowingBytes += backlog.bytes;
    } else for (const id of backlog.lagging) stalledBytes.set(id, (stalledBytes.get(id) ?? 0) + backlog.bytes);
  }
  if (flowingBytes >= FLOWING_BYTES_MAX) return [];
  const isStalled = (id: NodeId) => (stalledBytes.get(id) ?? 0) >= STALLED_BYTES_MAX;
  return [...flowing.keys()].filter((copy) => !flowing.get(copy)!.replicas.some(isStalled));
}
