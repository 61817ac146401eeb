import type { Offset } from '@moldau/core';

/**
 * The offset up to which a majority of the voters, including the leader, has flushed. Returns undefined until that
 * includes a record of the leader's own epoch. Counting only records of earlier epochs could commit records that a
 * later leader overwrites (Raft paper, figure 8). The LeaderChange record at `epochStart` commits them along with
 * itself.
 */
export function committedOffset(flushed: readonly Offset[], epochStart: Offset): Offset | undefined {
  const descending = flushed.toSorted((a, b) => b - a);
  const heldByMajority = descending[Math.floor(flushed.length / 2)];
  return heldByMajority !== undefined && heldByMajority > epochStart ? heldByMajority : undefined;
}
