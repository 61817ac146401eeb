import type { LeaderEpoch, NodeId, Offset } from '@moldau/core';
import type {
  FetchSnapshotRequest,
  FetchSnapshotResponse,
  QuorumFetchRequest,
  QuorumFetchResponse,
  RaftRequest,
  RaftResponse,
  SnapshotId,
} from './messages.ts';
import type { SnapshotCopy } from './role.ts';
import type { QuorumVote } from './vote-store.ts';

/** An input to RaftNode. After any input, the node also does whatever work has become due. */
export type RaftInput =
  | { readonly type: 'start' }
  | { readonly type: 'tick' }
  /** `call` identifies the request in the reply. */
  | { readonly type: 'request'; readonly call: number; readonly request: RaftRequest }
  /** `request` is the object that was sent. `response` is undefined if the peer could not be reached. */
  | {
      readonly type: 'response';
      readonly from: NodeId;
      readonly request: RaftRequest;
      readonly response: RaftResponse | undefined;
    }
  /** The connection to a node broke, which suggests that the node is down. */
  | { readonly type: 'broken'; readonly node: NodeId }
  | { readonly type: 'voteFlushed'; readonly vote: QuorumVote }
  /** The leader appended, or the flushed part of the log grew. */
  | { readonly type: 'logAdvanced' }
  /** An `appendFetched`, `truncate` or `installSnapshot` is done. `rejected` means that the records were invalid. */
  | { readonly type: 'logChanged'; readonly rejected: boolean }
  /**
   * A snapshot part has been written. After the last part the snapshot is durable. 0 bytes means that the write failed.
   */
  | { readonly type: 'snapshotStored'; readonly copy: SnapshotCopy; readonly bytes: number }
  /** The `avoided` voters become the least preferred successors. */
  | { readonly type: 'resign'; readonly avoided?: readonly NodeId[] };

/**
 * A message to another node. Holding it back until the vote is on disk is safe, because it only states a vote or a
 * flushed offset for one epoch, and that statement stays true.
 */
export type Outgoing =
  | { readonly type: 'send'; readonly to: NodeId; readonly request: RaftRequest; readonly address?: string | undefined }
  | { readonly type: 'reply'; readonly call: number; readonly response: RaftResponse };

/** Work that the host must perform, in order, before the next input. */
export type RaftEffect =
  | Outgoing
  /** The messages in `thenSend` are sent only after the vote is on disk. */
  | { readonly type: 'persistVote'; readonly vote: QuorumVote; readonly thenSend: readonly Outgoing[] }
  /** Complete the response with records from `request.fetchOffset` on, at most `request.maxBytes`. */
  | {
      readonly type: 'replyWithRecords';
      readonly call: number;
      readonly request: QuorumFetchRequest;
      readonly response: QuorumFetchResponse;
    }
  | {
      readonly type: 'replyWithSnapshot';
      readonly call: number;
      readonly request: FetchSnapshotRequest;
      readonly response: FetchSnapshotResponse;
    }
  | {
      readonly type: 'appendLeaderChange';
      readonly epoch: LeaderEpoch;
      readonly voters: readonly NodeId[];
      readonly granting: readonly NodeId[];
    }
  | { readonly type: 'appendFetched'; readonly records: Buffer }
  | { readonly type: 'truncate'; readonly offset: Offset }
  | { readonly type: 'storeSnapshot'; readonly copy: SnapshotCopy; readonly bytes: Buffer }
  | { readonly type: 'installSnapshot'; readonly id: SnapshotId }
  | { readonly type: 'leading'; readonly epoch: LeaderEpoch; readonly epochStart: Offset }
  | { readonly type: 'following'; readonly epoch: LeaderEpoch; readonly leader: NodeId }
  | { readonly type: 'committed'; readonly highWatermark: Offset }
  | { readonly type: 'applied'; readonly node: NodeId; readonly offset: Offset }
  /** A Raft invariant is violated. The node must stop before the damage spreads. */
  | { readonly type: 'halt'; readonly reason: string };
