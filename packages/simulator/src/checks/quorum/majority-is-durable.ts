import type { Offset } from '@moldau/core';
import type { VoterSet } from '@moldau/raft';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** R9: a majority of the leader's voter set has flushed every record that the leader commits. Voters count by key. */
export class MajorityIsDurable implements QuorumCheck {
  readonly name = 'R9 a majority has it on disk';
  compared = 0;

  committed(leader: QuorumMember, _before: Offset, members: readonly QuorumMember[]): string | undefined {
    if (leader.leads === undefined) return undefined;
    this.compared++;
    const voters = leader.quorum.voters();
    const hasMajority = (set: VoterSet) => countHolders(leader, set, members) >= set.majority;
    // The controller learns of the commit first, and may already have appended the next voter set.
    if (hasMajority(voters) || hasMajority(leader.lastVoters)) return undefined;
    const holding = countHolders(leader, voters, members);
    return `node ${leader.id} committed up to ${leader.highWatermark} with ${holding} of ${voters.ids.length} voters holding it`;
  }
}

function countHolders(
  { log, highWatermark }: QuorumMember,
  voters: VoterSet,
  members: readonly QuorumMember[],
): number {
  const mark = log.markAt(highWatermark);
  return voters.ids.filter((voter) => {
    const held = members.findLast(({ id, directoryId }) => id === voter && voters.has(id, directoryId))?.log;
    return (
      held !== undefined &&
      held.markAt(highWatermark)?.digest === mark?.digest &&
      held.log.flushedOffset >= highWatermark
    );
  }).length;
}
