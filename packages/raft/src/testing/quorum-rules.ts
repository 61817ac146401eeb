// The invariants of the metadata quorum (invariants.md 2.1) as pure functions. A simulator calls them with the state of
// all nodes after each event. A rule returns a description of the violation, or undefined.

import { type LeaderEpoch, NO_LEADER, type NodeId, type Offset, type Uuid } from '@moldau/core';
import type { VoterSet } from '../membership/voter-set.ts';
import type { RaftRequest, RaftResponse } from '../messages.ts';
import type { QuorumVote } from '../vote-store.ts';

/** One node's state at one moment. For a stopped node, this is the state on its disk. */
export interface NodeView {
  readonly id: NodeId;
  /** Increases with every start. */
  readonly incarnation: number;
  readonly isRunning: boolean;
  readonly directoryId: Uuid;
  /** Whether the node is in the static voter list. */
  readonly isVoter: boolean;
  /** The set in the newest VotersRecord of its log. */
  readonly recordedVoters: VoterSet | undefined;
  /** The epoch that the node leads, if any. */
  readonly leads: LeaderEpoch | undefined;
  /** The vote on disk, or undefined before the first write. */
  readonly vote: QuorumVote | undefined;
  readonly highWatermark: Offset;
  readonly log: LogView;
  /** The node's disk was wiped, and it has not caught up since. */
  readonly hasForgotten: boolean;
}

export interface LogView {
  readonly startOffset: Offset;
  readonly endOffset: Offset;
  readonly flushedOffset: Offset;
  /** End of the newest finished snapshot. */
  readonly snapshotOffset: Offset | undefined;
  /** Epoch of the record before `end`, for `startOffset` <= end <= `endOffset`. */
  epochBefore(end: Offset): LeaderEpoch;
  /** A hash of all records below `end`, including the snapshot, for `startOffset` <= end <= `endOffset`. */
  digest(end: Offset): number;
}

/** The state that the rules keep between events. Each run needs a new one. */
export class QuorumHistory {
  readonly leaders = new Map<LeaderEpoch, string>();
  readonly votes = new Map<NodeId, QuorumVote>();
  readonly highWatermarks = new Map<NodeId, { incarnation: number; offset: Offset }>();
  /** Digest of everything committed below each offset. */
  readonly committed: number[] = [0];
  /** The latest epoch in which anything was committed. */
  committedIn = 0 as LeaderEpoch;
  /** The recorded voters of the leader that committed last, and whether R9 has been checked for that commit. */
  committedBy: { readonly voters: VoterSet; isChecked: boolean } | undefined;

  get committedOffset(): Offset {
    return (this.committed.length - 1) as Offset;
  }
}

type Rule = (history: QuorumHistory, nodes: readonly NodeView[]) => string | undefined;

/** The order matters: later rules use the history that earlier ones record. */
const rules: readonly (readonly [title: string, Rule])[] = Object.entries<Rule>({
  'R1 an epoch has one leader': (history, nodes) =>
    first(nodes, ({ id, incarnation, leads }) => {
      if (leads === undefined) return undefined;
      const leader = `${id} (start ${incarnation})`;
      const known = history.leaders.get(leads) ?? leader;
      history.leaders.set(leads, known);
      return known === leader ? undefined : `epoch ${leads} is led by ${known} and ${leader}`;
    }),

  'R2 R3 a voter votes once in an epoch and never goes back': (history, nodes) =>
    first(nodes, ({ id, vote }) => {
      const before = history.votes.get(id);
      if (vote === undefined) history.votes.delete(id); // The disk was wiped.
      if (vote === undefined || vote === before) return undefined;
      history.votes.set(id, vote);
      if (before === undefined || vote.epoch > before.epoch) return undefined;
      if (vote.epoch < before.epoch) return `${id} went from epoch ${before.epoch} to ${vote.epoch}`;
      const keeps = before.votedFor === NO_LEADER || before.votedFor === vote.votedFor;
      return keeps ? undefined : `${id} voted for ${before.votedFor} and ${vote.votedFor} in epoch ${vote.epoch}`;
    }),

  'R4 logs that share a record share all before it': (_, nodes) =>
    first(nodes, (a) =>
      first(nodes, (b) => {
        if (b.id <= a.id) return undefined;
        const end = lastShared(a.log, b.log);
        return end === undefined || a.log.digest(end) === b.log.digest(end)
          ? undefined
          : `${a.id} and ${b.id} differ below ${end}, where both hold epoch ${a.log.epochBefore(end)}`;
      }),
    ),

  'R7 a leader commits by a record of its own epoch': (history, nodes) =>
    first(nodes, ({ id, leads, highWatermark, log }) => {
      if (leads === undefined || highWatermark <= (history.highWatermarks.get(id)?.offset ?? 0)) return undefined;
      const epoch = log.epochBefore(highWatermark);
      return epoch === leads ? undefined : `${id}, leader of ${leads}, committed ${highWatermark} by epoch ${epoch}`;
    }),

  'R8 the high watermark of a process never falls': (history, nodes) =>
    first(nodes, ({ id, incarnation, isRunning, highWatermark }) => {
      if (!isRunning) return undefined;
      const before = history.highWatermarks.get(id);
      if (before?.incarnation === incarnation && before.offset === highWatermark) return undefined;
      history.highWatermarks.set(id, { incarnation, offset: highWatermark });
      const fell = before?.incarnation === incarnation && highWatermark < before.offset;
      return fell ? `${id} went from ${before.offset} to ${highWatermark}` : undefined;
    }),

  'R6 R10 what is committed is the same everywhere and stays': (history, nodes) =>
    first(nodes, ({ id, isRunning, recordedVoters: voters, highWatermark, log }) => {
      if (!isRunning) return undefined;
      if (highWatermark > log.endOffset) return `${id} reported ${highWatermark} and holds only ${log.endOffset}`;
      if (highWatermark > history.committedOffset) {
        history.committedIn = log.epochBefore(highWatermark);
        history.committedBy = voters && { voters, isChecked: false };
      }
      for (let end = history.committedOffset + 1; end <= highWatermark; end++) {
        history.committed.push(log.digest(end as Offset));
      }
      const same = highWatermark < log.startOffset || log.digest(highWatermark) === history.committed[highWatermark];
      return same ? undefined : `${id} committed something else below ${highWatermark}`;
    }),

  'R5 a new leader has everything committed before': (history, nodes) =>
    first(nodes, ({ id, leads, log }) => {
      if (leads === undefined || leads <= history.committedIn) return undefined;
      const end = history.committedOffset;
      const has = log.endOffset >= end && (log.startOffset > end || log.digest(end) === history.committed[end]);
      return has ? undefined : `${id} leads ${leads} without what epoch ${history.committedIn} committed below ${end}`;
    }),

  'R9 a majority has flushed what is committed': (history, nodes) => {
    const end = history.committedOffset;
    const { committedBy } = history;
    // Recorded voters count at the moment of the commit. Later they may be removed or lose their disks.
    if (committedBy?.isChecked) return undefined;
    if (committedBy !== undefined) committedBy.isChecked = true;
    const voters = nodes.filter(({ id, isVoter }) => committedBy?.voters.ids.includes(id) ?? isVoter);
    const holding = voters.filter(({ id, directoryId, hasForgotten, log }) => {
      // A voter with a wiped disk is excused, because it may have acknowledged the records before.
      if (committedBy === undefined ? hasForgotten : !committedBy.voters.has(id, directoryId)) return true;
      return log.startOffset > end || (log.flushedOffset >= end && log.digest(end) === history.committed[end]);
    }).length;
    return holding * 2 > voters.length ? undefined : `only ${holding} of ${voters.length} voters hold all below ${end}`;
  },

  'R14 nothing leaves the log before a snapshot holds it': (history, nodes) =>
    first(nodes, ({ id, log }) => {
      if (log.startOffset === 0) return undefined;
      if ((log.snapshotOffset ?? 0) < log.startOffset) return `${id} begins at ${log.startOffset} without a snapshot`;
      const same = log.digest(log.startOffset) === history.committed[log.startOffset];
      return same ? undefined : `the snapshot of ${id} at ${log.startOffset} is not what was committed`;
    }),
});

/** Describes the first violated rule. Call it after every event, with all nodes. */
export function violatedQuorumRule(history: QuorumHistory, nodes: readonly NodeView[]): string | undefined {
  for (const [title, rule] of rules) {
    const violation = rule(history, nodes);
    if (violation !== undefined) return `${title}: ${violation}`;
  }
  return undefined;
}

/** The second half of R2: a vote is on disk before it is sent. Call it for every response as it leaves the node. */
export function isVoteDurable(stored: QuorumVote | undefined, request: RaftRequest, response: RaftResponse): boolean {
  if (request.type !== 'vote' || request.preVote || response.type !== 'vote' || !response.granted) return true;
  if (stored === undefined || stored.epoch < request.epoch) return false;
  return stored.epoch > request.epoch || stored.votedFor === request.candidateId;
}

/** The largest end at which both logs hold a record of the same epoch. */
function lastShared(a: LogView, b: LogView): Offset | undefined {
  const start = Math.max(a.startOffset, b.startOffset, 1);
  for (let end = Math.min(a.endOffset, b.endOffset) as Offset; end >= start; end--) {
    if (a.epochBefore(end) === b.epochBefore(end)) return end;
  }
  return undefined;
}

function first<Item>(items: readonly Item[], check: (item: Item) => string | undefined): string | undefined {
  for (const item of items) {
    const violation = check(item);
    if (violation !== undefined) return violation;
  }
  return undefined;
}
