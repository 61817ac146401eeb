import type { LeaderEpoch } from '@moldau/core';
import type { Incarnation } from '../../kernel/incarnation.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';

/** P6: one process leads in each leader epoch. A restarted broker never continues its previous epoch. */
export class OneLeaderPerEpoch implements PartitionCheck {
  readonly name = 'P6 one leader per epoch';
  compared = 0;
  readonly #leaders = new Map<LeaderEpoch, Incarnation>();

  elected({ running: { incarnation }, partition }: Replica, epoch: LeaderEpoch): string | undefined {
    this.compared++;
    const other = this.#leaders.get(epoch) ?? incarnation;
    this.#leaders.set(epoch, incarnation);
    if (other === incarnation) return undefined;
    const leaderName = other.name === incarnation.name ? 'its previous incarnation' : other.name;
    return `${incarnation.name} leads epoch ${epoch} of partition ${partition.partition}, which ${leaderName} led`;
  }
}
