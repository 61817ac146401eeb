import type { LeaderEpoch, NodeId, Offset, PartitionEpoch } from '@moldau/core';
import type { Partition } from '@moldau/replication';

/** One increase of a leader's high watermark, with the leader's state at that moment. */
export interface Commit {
  readonly highWatermark: Offset;
  readonly isr: readonly NodeId[];
  readonly maximalIsr: readonly NodeId[];
  readonly minInsyncReplicas: number;
  readonly leaderEpoch: LeaderEpoch;
  /** The partition epoch to which `isr` belongs. */
  readonly partitionEpoch: PartitionEpoch;
  /** Whether a replica's flushed or written offset counts toward the high watermark, as set by `log.durability`. */
  readonly commitPosition: Partition['commitPosition'];
}

/**
 * Returns a list that grows by one entry whenever the replica, as leader, raises its high watermark. Reading its state
 * after the event is not enough: a leader can learn of several ISRs in one event, and may commit under the first.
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
