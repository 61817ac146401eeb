import { getOrCreate, type LeaderEpoch, type NodeId } from '@moldau/core';
import type { QuorumCheck } from './quorum-check.ts';

/** R12: a node starts a new epoch, which deposes the leader, only after a majority has granted pre-votes (KIP-996). */
export class WinnableElections implements QuorumCheck {
  readonly name = 'R12 only elections that can be won begin';
  readonly needsVoteRequests = true;
  compared = 0;
  /**
   * For each candidate, the voters that granted a pre-vote in each epoch, oldest first. A disk that hangs holds back the
   * Vote requests of an epoch, while the candidate may request the next pre-votes already.
   */
  readonly #preVotes = new Map<NodeId, { readonly epoch: LeaderEpoch; readonly voters: Set<NodeId> }[]>();

  preVoted(voter: NodeId, epoch: LeaderEpoch, candidate: NodeId): undefined {
    const rounds = getOrCreate(this.#preVotes, candidate, () => []);
    const known = rounds.at(-1);
    if (known === undefined || known.epoch < epoch) {
      rounds.push({ epoch, voters: new Set([candidate, voter]) });
    } else if (known.epoch === epoch) known.voters.add(voter); // a late response for an earlier epoch is ignored
  }

  requestsVotes(candidate: NodeId, epoch: LeaderEpoch, voters: readonly NodeId[]): string | undefined {
    this.compared++;
    const preVotes = this.#preVotes.get(candidate)?.findLast((round) => round.epoch < epoch);
    const granted = preVotes?.voters ?? new Set([candidate]);
    const count = voters.filter((voter) => granted.has(voter)).length;
    if (count * 2 > voters.length) return undefined;
    return `node ${candidate} requests votes in epoch ${epoch} with only ${count} of ${voters.length} pre-votes`;
  }
}
