import type { NodeId } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { Commit } from './commit.ts';
import type { PartitionCheck, Replica, Replicas } from './partition-check.ts';

/**
 * P2, P9: committed records are flushed on every in-sync replica, or written there with `log.durability=page-cache`,
 * and the ISR has at least `min.insync.replicas` members.
 */
export class InSyncMeansFlushed implements PartitionCheck {
  readonly name = 'P2 P9 committed is on disk everywhere';
  compared = 0;
  /** The highest offset that was committed before the present commit. */
  #committedTo = 0;
  readonly #agreed: () => PartitionRegistration | undefined;

  /** `agreed` returns the partition's leader, ISR and ELR according to the committed metadata. */
  constructor(agreed: () => PartitionRegistration | undefined) {
    this.#agreed = agreed;
  }

  committed({ node, partition, log }: Replica, commit: Commit, replicas: Replicas): string | undefined {
    const { highWatermark, isr, maximalIsr, minInsyncReplicas, commitPosition } = commit;
    const where = `node ${node} committed ${partition.topicName}-${partition.partition} up to ${highWatermark}`;
    if (isr.length < minInsyncReplicas) return `${where} with only [${isr}] in sync, of ${minInsyncReplicas} needed`;
    const committedBefore = this.#committedTo;
    this.#committedTo = Math.max(committedBefore, highWatermark);
    const digest = log.markAt(highWatermark)?.digest;
    for (const id of maximalIsr) {
      if (this.#hasLeftSince(commit, id)) continue;
      this.compared++;
      const replica = replicas.get(id);
      const position = replica?.log.log[commitPosition] ?? -1;
      if (position < highWatermark) return `${where}, but the ${commitPosition} of node ${id} is ${position}`;
      const mark = replica?.log.markAt(highWatermark);
      // The replica may have become leader since, and compacted away the batch that ended here.
      if (mark === undefined && replica !== undefined && replica.log.log.gapsBelow >= highWatermark) continue;
      // A new leader can commit records again that a replica has already deleted, because they were committed before.
      const startOffset = replica?.log.log.startOffset ?? -1;
      if (mark === undefined && startOffset >= highWatermark && startOffset <= committedBefore) continue;
      // It may also have deleted them itself, or have started at the remote end.
      if (log.log.startOffset >= highWatermark && highWatermark <= committedBefore) continue;
      if (mark?.digest !== digest) return `${where}, but node ${id} has other records there`;
    }
    return undefined;
  }

  /**
   * Whether the controller has since removed the replica from the ISR and ELR. That happens when a replica loses its
   * data after reporting its offset, and the leader may not know of it yet.
   */
  #hasLeftSince({ partitionEpoch }: Commit, id: NodeId): boolean {
    const agreed = this.#agreed();
    if (agreed === undefined || agreed.partitionEpoch <= partitionEpoch) return false;
    return !agreed.isr.includes(id) && !agreed.elr.includes(id);
  }
}
