import type { IoDone, LeaderEpoch, NodeId, Uuid } from '@moldau/core';

/** The persistent election state. It is immutable: a change creates a new object. */
export interface QuorumVote {
  readonly epoch: LeaderEpoch;
  /** The candidate that this node voted for in `epoch`, or NO_LEADER. */
  readonly votedFor: NodeId;
  /**
   * The candidate's directory id, so that two nodes with the same id cannot both get the vote. Older versions omit it.
   */
  readonly votedDirectoryId?: Uuid;
  /** The leader of `epoch` once a follower knows it, otherwise NO_LEADER. */
  readonly leader: NodeId;
  /**
   * True once this replica has had all committed records. Until then its disk may have been wiped, so a candidate needs
   * more than a simple majority if it counts this node's vote. Older versions omit the field; a log that is not empty
   * then counts as caught up.
   */
  readonly hasCaughtUp?: boolean;
}

export interface VoteStore {
  /** Undefined on the first start. */
  read(): QuorumVote | undefined;
  /** Calls `flushed` when this write and all earlier ones are durable. Callbacks come in write order. */
  write(vote: QuorumVote, flushed: IoDone): void;
}
