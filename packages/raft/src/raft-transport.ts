import type { NodeId } from '@moldau/core';
import type { RaftRequest, RaftResponse } from './messages.ts';

/** Unary RPCs between quorum nodes. Messages may be lost, delayed or reordered, and may arrive after a timeout. */
export interface RaftTransport {
  /**
   * Calls `done` once and asynchronously. It receives undefined if the peer was unreachable, the connection broke, or
   * the transport's deadline of a few seconds passed. Without `address`, the transport uses the configured address of
   * the node. For a seed, `nodeId` is NO_LEADER.
   */
  send(
    nodeId: NodeId,
    request: RaftRequest,
    done: (response: RaftResponse | undefined) => void,
    address?: string,
  ): void;
  /** Calls the listener when an established connection is closed or reset, which suggests that the node is down. */
  onBroken(listener: (nodeId: NodeId) => void): void;
}
