import type { Offset } from '@moldau/core';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** R8, R10: the high watermark of a process never decreases, and its log is never truncated below it. */
export class CommittedStays implements QuorumCheck {
  readonly name = 'R8 R10 what is committed stays';
  compared = 0;

  committed({ id, highWatermark }: QuorumMember, before: Offset): string | undefined {
    this.compared++;
    return highWatermark > before
      ? undefined
      : `the high watermark of node ${id} went from ${before} to ${highWatermark}`;
  }

  changed({ id, log, highWatermark }: QuorumMember): string | undefined {
    const { endOffset } = log.log;
    return endOffset >= highWatermark
      ? undefined
      : `node ${id} truncated its log to ${endOffset}, below the high watermark ${highWatermark}`;
  }
}
