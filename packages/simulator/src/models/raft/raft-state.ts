import type { NodeId } from '@moldau/core';
import type { ActorState } from '../actor-states.ts';
import type { RaftEvent, RaftMessage, RaftView } from './raft-actor.ts';
import type { RaftRecord } from './tiny-raft-log.ts';

export type RaftNodeState = ActorState<RaftEvent, RaftMessage, RaftView>;

/** A pending step, taken in list order: a message arrives, or a node's flush completes. */
export type Due = RaftMessage | NodeId;

/** Three voters, the messages in flight, and the history that the invariants refer to. */
export interface RaftState {
  readonly nodes: readonly RaftNodeState[];
  readonly due: readonly Due[];
  /** Delayed messages, which may arrive at any time or never. */
  readonly late: readonly RaftMessage[];
  /** Every record that any node has reported as committed. */
  readonly committed: readonly RaftRecord[];
  /** The leader of each epoch. */
  readonly leaders: readonly (NodeId | undefined)[];
  readonly appended: number;
  readonly broken: string | undefined;
}
