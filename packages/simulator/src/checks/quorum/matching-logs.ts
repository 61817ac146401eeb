import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** R4: two logs that have a record with the same offset and epoch are equal up to that record. */
export class MatchingLogs implements QuorumCheck {
  readonly name = 'R4 logs match';
  compared = 0;

  changed({ id, log }: QuorumMember): string | undefined {
    const before = log.marks.length;
    const mismatch = log.update();
    this.compared += Math.max(0, log.marks.length - before);
    if (mismatch === undefined) return undefined;
    return `the log of node ${id} differs from another up to offset ${mismatch.endOffset} of epoch ${mismatch.epoch}`;
  }
}
