import type { LeaderEpoch, NodeId, Offset, PartitionEpoch } from '@moldau/core';
import type { Partition } from '@moldau/replication';

/** One rise of a leader's high watermark, and what the leader knew in that moment. */
export interface Commit {
  readonly highWatermark: Offset;
  readonly isr: readonly NodeId[];
  readonly maximalIsr: readonly NodeId[];
  readonly minInsyncReplicas: number;
  readonly leaderEpoch: LeaderEpoch;
  /** Of the ISR. */
  readonly partitionEpoch: PartitionEpoch;
  /** The position of a replica that counted, by the durability of the topic. */
  readonly commitPosition: Partition['commitPosition'];
}

/**
 * Gathers the commits of a replica from now on. Looking at it after an event would not do: a leader that was cut off
 * hears of several ISRs in one event, and may commit by the first of them.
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
