import type { PartitionRegistration } from '@moldau/metadata';
import type { Commit } from './commit.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';

/** P10: before raising the high watermark, the leader waits for every replica in the ISR of the committed metadata. */
export class IsrIsCounted implements PartitionCheck {
  readonly name = 'P10 leaders count all who are in sync';
  compared = 0;
  readonly #agreed: () => PartitionRegistration | undefined;

  /** `agreed` returns the partition's leader, ISR and ELR according to the committed metadata. */
  constructor(agreed: () => PartitionRegistration | undefined) {
    this.#agreed = agreed;
  }

  committed({ node, partition }: Replica, commit: Commit): string | undefined {
    const agreed = this.#agreed();
    // The leader may have an AlterPartition response that is newer than the image known here.
    if (agreed?.leaderEpoch !== commit.leaderEpoch || agreed.partitionEpoch < commit.partitionEpoch) return undefined;
    this.compared++;
    const missing = agreed.isr.find((id) => !commit.maximalIsr.includes(id));
    if (missing === undefined) return undefined;
    return `node ${node} committed partition ${partition.partition} up to ${commit.highWatermark} without waiting for node ${missing}, which is in sync`;
  }
}
