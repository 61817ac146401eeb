import type { Offset } from '@moldau/core';
import type { VoterSet } from '@moldau/raft';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** R9: a majority of the leader's voter set has flushed every record that the leader commits. Voters count by key. */
export class MajorityIsDurable implements QuorumCheck {
  readonly name = 'R9 a majority has it on disk';
  compared = 0;
  /** The digests of what was committed so far, by end offset. */
  readonly #committed = new Map<Offset, number | undefined>();

  committed(member: QuorumMember, before: Offset, members: readonly QuorumMember[]): string | undefined {
    const problem = member.leads === undefined ? undefined : this.#check(member, members);
    for (const { endOffset, digest } of member.log.between(before, member.highWatermark))
      this.#committed.set(endOffset, digest);
    return problem;
  }

  #check(leader: QuorumMember, members: readonly QuorumMember[]): string | undefined {
    this.compared++;
    const voters = leader.quorum.voters();
    const hasMajority = (set: VoterSet) => this.#countHolders(leader, set, members) >= set.majority;
    // The controller learns of the commit first, and may already have appended the next voter set.
    if (hasMajority(voters) || hasMajority(leader.lastVoters)) return undefined;
    const holding = this.#countHolders(leader, voters, members);
    return `node ${leader.id} committed up to ${leader.highWatermark} with ${holding} of ${voters.ids.length} voters holding it`;
  }

  #countHolders({ log, highWatermark }: QuorumMember, voters: VoterSet, members: readonly QuorumMember[]): number {
    const digest = log.markAt(highWatermark)?.digest;
    // A deposed leader can read an old fetch long after its successor has committed the record and written a snapshot.
    const isInSnapshots = digest !== undefined && this.#committed.get(highWatermark) === digest;
    return voters.ids.filter((voter) => {
      const held = members.findLast(({ id, directoryId }) => id === voter && voters.has(id, directoryId))?.log;
      if (held === undefined) return false;
      if (isInSnapshots && held.log.startOffset >= highWatermark) return true;
      return held.markAt(highWatermark)?.digest === digest && held.log.flushedOffset >= highWatermark;
    }).length;
  }
}
