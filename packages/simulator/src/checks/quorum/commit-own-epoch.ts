import type { Offset } from '@moldau/core';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** R7: a leader advances the high watermark only to a record of its own epoch. */
export class CommitOwnEpoch implements QuorumCheck {
  readonly name = 'R7 a leader commits records of its own epoch';
  compared = 0;

  committed({ id, log, highWatermark, leads }: QuorumMember, _before: Offset): string | undefined {
    if (leads === undefined) return undefined;
    this.compared++;
    const epoch = log.markAt(highWatermark)?.epoch;
    return epoch === leads ? undefined : `node ${id} leads epoch ${leads} and committed up to epoch ${epoch}`;
  }
}
