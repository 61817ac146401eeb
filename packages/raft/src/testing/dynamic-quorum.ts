import type { VoterChange } from '../membership/voter-change.ts';
import { type HarnessNode, QuorumHarness } from './quorum-harness.ts';

export type LedQuorum = QuorumHarness & { leader: HarnessNode };

/** A quorum that has committed its first VotersRecord. Its observers know only node 0, as their seed. */
export function recordedQuorum(options: {
  voters: number;
  observers?: number;
  seed?: number;
  calm?: boolean;
}): LedQuorum {
  const quorum = new QuorumHarness({ calm: true, ...options, dynamic: true });
  for (const node of quorum.nodes.slice(options.voters)) {
    node.staticVoters = [];
    node.seeds = ['host-0'];
  }
  quorum.start();
  commitChange(quorum, { type: 'record' });
  quorum.until(() => quorum.nodes.every(({ highWatermark }) => highWatermark === quorum.committedOffset), 15_000);
  return quorum as LedQuorum;
}

/** Waits until a leader accepts the change, and then until it is committed. */
export function commitChange(quorum: QuorumHarness, change: VoterChange): void {
  quorum.until(
    () => quorum.leader !== undefined && quorum.leader.changeVoters(change) === undefined,
    15_000,
    `a leader accepts ${change.type}`,
  );
  const { endOffset } = quorum.leader!.log;
  quorum.until(() => quorum.committedOffset >= endOffset, 15_000, `${change.type} is committed`);
}

/** Waits until a running leader has committed a new record. */
export function commitRecord(quorum: QuorumHarness, ms = 10_000): void {
  const before = quorum.committedOffset;
  quorum.until(() => quorum.leader?.append(1) !== undefined, ms, 'a leader');
  const { endOffset } = quorum.leader!.log;
  quorum.until(() => quorum.committedOffset >= Math.max(before + 1, endOffset), ms, 'a record is committed');
}
