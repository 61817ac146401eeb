import type { LeaderEpoch, NodeId } from '@moldau/core';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** R1: each epoch has at most one leader, which is elected only once, even across restarts. */
export class OneLeaderPerEpoch implements QuorumCheck {
  readonly name = 'R1 one leader per epoch';
  compared = 0;
  readonly #leaders = new Map<LeaderEpoch, NodeId>();

  elected({ id }: QuorumMember, epoch: LeaderEpoch): string | undefined {
    this.compared++;
    const other = this.#leaders.get(epoch);
    this.#leaders.set(epoch, id);
    return other === undefined ? undefined : `node ${id} leads epoch ${epoch}, which node ${other} led`;
  }
}
