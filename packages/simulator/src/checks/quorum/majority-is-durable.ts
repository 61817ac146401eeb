import type { Offset } from '@moldau/core';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** R9: a majority of the voters has flushed every record that a leader has committed. */
export class MajorityIsDurable implements QuorumCheck {
  readonly name = 'R9 a majority has it on disk';
  compared = 0;

  committed(leader: QuorumMember, _before: Offset, members: readonly QuorumMember[]): string | undefined {
    if (leader.leads === undefined) return undefined;
    this.compared++;
    const mark = leader.log.markAt(leader.highWatermark);
    const voters = members.filter((member) => member.voter);
    const holding = voters.filter(({ log }) => {
      const held = log.markAt(leader.highWatermark);
      return held?.digest === mark?.digest && log.log.flushedOffset >= leader.highWatermark;
    });
    if (holding.length * 2 > voters.length) return undefined;
    return `node ${leader.id} committed up to ${leader.highWatermark} with ${holding.length} of ${voters.length} voters holding it`;
  }
}
