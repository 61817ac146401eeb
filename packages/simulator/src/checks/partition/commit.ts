import type { LeaderEpoch, NodeId, Offset, PartitionEpoch } from '@moldau/core';
import type { Partition } from '@moldau/replication';

/** One increase of a leader's high watermark, with the leader's state at that moment. */
export interface Commit {
  readonly highWatermark: Offset;
  readonly isr: readonly NodeId[];
  readonly maximalIsr: readonly NodeId[];
  readonly minInsyncReplicas: number;
  readonly leaderEpoch: LeaderEpoch;
  /** The partition epoch of that ISR. */
  readonly partitionEpoch: PartitionEpoch;
  /** Which position of a replica counts toward the high watermark. It depends on `log.durability`. */
  readonly commitPosition: Partition['commitPosition'];
}

/**
 * Collects the commits of a replica as they happen. Inspecting it after the event is not enough: a leader that was cut
 * off can learn of several ISRs in one event, and may commit under the first of them.
 */
export function gatherCommits(partition: Partition): Commit[] {
  const commits: Commit[] = [];
  partition.watch({
    partitionChanged({ role, highWatermark, minInsyncReplicas, commitPosition }, change) {
      if (change !== 'high-watermark' || role.kind !== 'leader') return;
      const { isr, maximalIsr, partitionEpoch } = role.isr;
      const { leaderEpoch } = role;
      commits.push({ highWatermark, isr, maximalIsr, minInsyncReplicas, leaderEpoch, partitionEpoch, commitPosition });
    },
  });
  return commits;
}
