import type { LeaderEpoch, NodeId, Offset, Uuid } from '@moldau/core';
import type { QuorumVote, RaftRequest, RaftResponse, Voter, VoterChange } from '@moldau/raft';
import type { RaftRecord } from './tiny-raft-log.ts';

/** A request in flight or, with `response`, its response. */
export interface RaftMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly request: RaftRequest;
  /** `failed` means that the request or its response did not arrive. */
  readonly response?: RaftResponse | 'failed';
}

/**
 * `expire` fires the role's timeout. `query` makes an observer without a leader send its next request. `flush` flushes
 * all writes. A number is a record value for the leader to append, and a change is one of its voters.
 */
export type RaftEvent = RaftMessage | 'expire' | 'flush' | number | VoterChange | { readonly query: number };

export interface RaftIdentity {
  readonly id: NodeId;
  readonly directoryId: Uuid;
  /** The voters until the log has a VotersRecord. The list is empty on a node that joins. */
  readonly staticVoters: readonly NodeId[];
  /** The nodes to query for the leader. A node without this field supports only a static quorum. */
  readonly seeds?: readonly NodeId[];
}

/** The persistent state of a node. */
export interface RaftDisk {
  readonly identity: RaftIdentity;
  readonly records: readonly RaftRecord[];
  readonly committedOffset: Offset;
  readonly vote: QuorumVote | undefined;
}

export interface RaftView {
  readonly id: NodeId;
  readonly identity: RaftIdentity;
  readonly role: object;
  /** False for the only voter while it leads, and for an observer without a leader. */
  readonly canExpire: boolean;
  /** The epoch in which it leads. */
  readonly leads: LeaderEpoch | undefined;
  /** The followers whose fetches wait at this leader. */
  readonly waiting: readonly NodeId[];
  /** The order in which this leader has seen and will serve two replicas with one id. `role` sorts them. */
  readonly namesakes: readonly string[];
  readonly epoch: LeaderEpoch;
  readonly vote: QuorumVote;
  readonly highWatermark: Offset;
  readonly records: readonly RaftRecord[];
  readonly flushedOffset: Offset;
  /** The committed offset that the node would know after a restart. */
  readonly committedOffset: Offset;
  readonly storedRecords: readonly RaftRecord[];
  readonly storedVote: QuorumVote | undefined;
  /** The votes that are being written, each with the messages to send afterward. */
  readonly writing: readonly object[];
  readonly isFlushed: boolean;
  readonly broken: string | undefined;
}

/** One for each other node. Events are compared by identity. */
const queries: readonly RaftEvent[] = [{ query: 0 }, { query: 1 }, { query: 2 }];

/** The events that the passing of time can cause in this node. */
export function timeoutsOf({ canExpire, leads, identity }: RaftView): readonly RaftEvent[] {
  if (canExpire) return ['expire'];
  return leads === undefined ? queries.slice(0, identity.seeds?.length ?? 0) : [];
}

export function addressOf(id: NodeId): string {
  return `node ${id}`;
}

/** What the node would start from after a crash. */
export function diskOf({ identity, storedRecords, committedOffset, storedVote }: RaftView): RaftDisk {
  return { identity, records: storedRecords, committedOffset, vote: storedVote };
}

/** Whether a node is this voter. A static voter has no key, and a node that joined does not vote in its place. */
export function isVoter({ id, directoryId, staticVoters }: RaftIdentity, voter: Voter): boolean {
  return (
    voter.id === id && (voter.directoryId === undefined ? staticVoters.includes(id) : voter.directoryId === directoryId)
  );
}
