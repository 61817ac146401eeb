import type { LeaderEpoch } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { Mark } from '../observed-log.ts';
import type { Commit } from './commit.ts';
import type { PartitionCheck, Replica, Replicas } from './partition-check.ts';

/**
 * P1, P11: a leader has every committed record on disk, and so does every replica that may be elected or is proposed
 * for the ISR.
 */
export class LeaderHasCommitted implements PartitionCheck {
  readonly name = 'P1 P11 who leads or may lead has everything committed';
  readonly needsFlush = true;
  compared = 0;
  readonly #agreed: () => PartitionRegistration | undefined;
  #committed: (Mark & { readonly by: LeaderEpoch }) | undefined;

  /** `agreed` returns the partition's leader, ISR and ELR according to the committed metadata. */
  constructor(agreed: () => PartitionRegistration | undefined) {
    this.#agreed = agreed;
  }

  elected(leader: Replica, epoch: LeaderEpoch): string | undefined {
    const committed = this.#committed;
    if (committed === undefined || committed.endOffset <= leader.log.log.startOffset) return undefined;
    // The node learned of its election late, and its epoch had ended before this offset was committed.
    if (committed.by > epoch) return undefined;
    this.compared++;
    if (leader.log.markAt(committed.endOffset)?.digest === committed.digest) return undefined;
    return `node ${leader.node} leads epoch ${epoch} of partition ${leader.partition.partition} without offset ${committed.endOffset - 1} of epoch ${committed.epoch}, which was committed`;
  }

  /**
   * An ISR member may be elected at any moment, and so may an ELR member unless it is in doubt (shut down uncleanly).
   */
  changed({ node, running, partition: { partition }, log }: Replica): string | undefined {
    const agreed = this.#agreed();
    if (agreed === undefined || this.#committed === undefined) return undefined;
    const { isr, elr, inDoubt } = agreed;
    const { loader, broker } = running.node;
    // Until an incarnation has registered, the controller cannot know what it has lost.
    const isRegistered = loader.image.brokers.get(node)?.epoch === broker?.replicas.brokerEpoch;
    if (!isRegistered || !(isr.includes(node) || (elr.includes(node) && !inDoubt.includes(node)))) return undefined;
    this.compared++;
    const { flushedOffset } = log.log;
    const { endOffset } = this.#committed;
    if (flushedOffset >= endOffset) return undefined;
    return `node ${node} is electable in partition ${partition} but has flushed only up to ${flushedOffset} of ${endOffset} committed`;
  }

  /** Checks followers when they are proposed for the ISR. One that is added too early would soon catch up unnoticed. */
  leading({ node, partition: { role, partition } }: Replica, replicas: Replicas): string | undefined {
    if (role.kind !== 'leader' || role.isr.kind !== 'pending-expand' || this.#committed === undefined) return undefined;
    // The controller rejects proposals from a deposed leader, and proposals that name a stale broker epoch.
    if (this.#agreed()?.leaderEpoch !== role.leaderEpoch) return undefined;
    const { endOffset } = this.#committed;
    for (const { brokerId, brokerEpoch } of role.isr.added) {
      const joiner = replicas.get(brokerId);
      if (joiner !== undefined && joiner.running.node.broker?.replicas.brokerEpoch !== brokerEpoch) continue;
      this.compared++;
      const flushed = joiner?.log.log.flushedOffset ?? -1;
      if (flushed < endOffset)
        return `node ${node} proposes node ${brokerId} for partition ${partition}, which has flushed up to ${flushed} of ${endOffset} committed`;
    }
    return undefined;
  }

  committed({ log }: Replica, { highWatermark, leaderEpoch: by }: Commit): undefined {
    const mark = log.markAt(highWatermark);
    if (mark !== undefined && mark.endOffset > (this.#committed?.endOffset ?? 0)) this.#committed = { ...mark, by };
  }
}
