import type { NodeId } from '@moldau/core';
import type { VoterChange } from '@moldau/raft';
import type { ActorState } from '../actor-states.ts';
import type { RaftEvent, RaftMessage, RaftView } from './raft-view.ts';
import type { RaftRecord } from './tiny-raft-log.ts';

export type RaftNodeState = ActorState<RaftEvent, RaftMessage, RaftView>;

/** A pending step, taken in list order: a message arrives, or a node's flush completes. */
export type Due = RaftMessage | NodeId;

/** The nodes, the messages in flight, and the history that the invariants refer to. */
export interface RaftState {
  readonly nodes: readonly RaftNodeState[];
  readonly due: readonly Due[];
  /** Delayed messages, which may arrive at any time or never. */
  readonly late: readonly RaftMessage[];
  /** Every record that any node has reported as committed. */
  readonly committed: readonly RaftRecord[];
  /** The epoch in which the last of them was committed. */
  readonly committedIn: number;
  /** The leader of each epoch. */
  readonly leaders: readonly (NodeId | undefined)[];
  readonly appended: number;
  /** The nodes on one side of a network partition, as a bit mask. 0 if there is none. */
  readonly cutOff: number;
  /** The voter changes that the operator still intends, in order. */
  readonly plan: readonly VoterChange[];
  /** The number of voter changes that leaders have appended. */
  readonly changes: number;
  /** The last state of a node before it lost its disk. */
  readonly wiped: RaftNodeState | undefined;
  readonly broken: string | undefined;
}
