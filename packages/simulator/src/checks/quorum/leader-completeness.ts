import type { LeaderEpoch, Offset } from '@moldau/core';
import type { Mark } from '../observed-log.ts';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** R5: a record committed in one epoch is in the log of every leader of a later epoch. */
export class LeaderCompleteness implements QuorumCheck {
  readonly name = 'R5 leaders have everything committed';
  compared = 0;
  #committed: Mark | undefined;
  #newest: { readonly leader: QuorumMember; readonly epoch: LeaderEpoch } | undefined;

  elected(leader: QuorumMember, epoch: LeaderEpoch): string | undefined {
    if (this.#newest === undefined || epoch > this.#newest.epoch) this.#newest = { leader, epoch };
    return this.#lacks(leader, epoch, this.#committed);
  }

  committed(member: QuorumMember, _before: Offset): string | undefined {
    const mark = member.log.markAt(member.highWatermark);
    if (mark === undefined || mark.endOffset <= (this.#committed?.endOffset ?? 0)) return undefined;
    this.#committed = mark;
    const newest = this.#newest;
    if (newest === undefined || newest.leader.leads !== newest.epoch) return undefined;
    return this.#lacks(newest.leader, newest.epoch, mark);
  }

  #lacks(leader: QuorumMember, epoch: LeaderEpoch, committed: Mark | undefined): string | undefined {
    if (committed === undefined || committed.endOffset <= leader.log.log.startOffset) return undefined;
    // This leader won its election after a newer leader had taken over, so it need not have the newer records.
    if (committed.epoch > epoch) return undefined;
    this.compared++;
    const held = leader.log.markAt(committed.endOffset);
    if (held?.epoch === committed.epoch && held.digest === committed.digest) return undefined;
    return `node ${leader.id} leads epoch ${epoch} without offset ${committed.endOffset - 1} of epoch ${committed.epoch}, which was committed`;
  }
}
