import type { NodeId } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { Commit } from './commit.ts';
import type { PartitionCheck, Replica, Replicas } from './partition-check.ts';

/** P2, P9: what is committed is on the disk of every in-sync replica, and of enough of them; or in its page cache. */
export class InSyncMeansFlushed implements PartitionCheck {
  readonly name = 'P2 P9 committed is on disk everywhere';
  compared = 0;
  readonly #agreed: () => PartitionRegistration | undefined;

  /** `agreed`: what the cluster has decided by now. */
  constructor(agreed: () => PartitionRegistration | undefined) {
    this.#agreed = agreed;
  }

  committed({ node, partition, log }: Replica, commit: Commit, replicas: Replicas): string | undefined {
    const { highWatermark, isr, maximalIsr, minInsyncReplicas, commitPosition } = commit;
    const where = `node ${node} committed partition ${partition.partition} up to ${highWatermark}`;
    if (isr.length < minInsyncReplicas) return `${where} with only [${isr}] in sync, of ${minInsyncReplicas} needed`;
    const digest = log.markAt(highWatermark)?.digest;
    for (const id of maximalIsr) {
      if (this.#hasLeftSince(commit, id)) continue;
      this.compared++;
      const replica = replicas.get(id);
      const position = replica?.log.log[commitPosition] ?? -1;
      if (position < highWatermark) return `${where}, but the ${commitPosition} of node ${id} is ${position}`;
      const mark = replica?.log.markAt(highWatermark);
      // It may have led since, and compacted away the batch that ended here.
      if (mark === undefined && replica !== undefined && replica.log.log.gapsBelow >= highWatermark) continue;
      if (mark?.digest !== digest) return `${where}, but node ${id} has other records there`;
    }
    return undefined;
  }

  /** One that told the truth may have lost its copy since; the cluster knows before the leader does, and elects another. */
  #hasLeftSince({ partitionEpoch }: Commit, id: NodeId): boolean {
    const agreed = this.#agreed();
    if (agreed === undefined || agreed.partitionEpoch <= partitionEpoch) return false;
    return !agreed.isr.includes(id) && !agreed.elr.includes(id);
  }
}
