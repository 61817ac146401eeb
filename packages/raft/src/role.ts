import type { Instant, LeaderEpoch, NodeId, Offset, Uuid } from '@moldau/core';
import { invariant } from '@moldau/core';
import type { VoterSet } from './membership/voter-set.ts';
import type { QuorumFetchRequest, RaftRequest, SnapshotId } from './messages.ts';

/**
 * A node's role in its current epoch. The epoch, vote and known leader are kept in QuorumVote, because they are
 * persistent. `expiresAt` is the role's timeout.
 */
export type Role = Unattached | Follower | Prospective | Candidate | Leader | Resigned;
export type RoleName = Role['name'];

/** Knows no leader. Queries the voters and seeds in turn and, if it is a voter itself, starts an election on timeout. */
export interface Unattached {
  readonly name: 'unattached';
  expiresAt: Instant;
  /** The request in flight, and the earliest time for the next one. */
  inFlight: RaftRequest | undefined;
  fetchAt: Instant;
  nextVoter: number;
  /**
   * The voters from which this node has not heard since it started. When the last one appears, it starts an election
   * immediately. The set is empty except in the first role of the voter with the lowest id.
   */
  readonly missingVoters: Set<NodeId>;
}

/** Fetches from the leader. An observer is always either a follower or unattached. */
export interface Follower {
  readonly name: 'follower';
  readonly leader: NodeId;
  expiresAt: Instant;
  /** A fetch has succeeded, and nothing has suggested since that the leader is gone. Pre-votes are then rejected. */
  hasFetched: boolean;
  /** Since its last successful fetch, this follower has rejected a duplicate of its leader with DUPLICATE_VOTER. */
  hasReportedDuplicate: boolean;
  inFlight: RaftRequest | undefined;
  fetchAt: Instant;
  /** An effect is changing the log. No request is sent until it is done. */
  changingLog: boolean;
  /** The high watermark that the leader last sent. Local records below it are committed. */
  leaderHighWatermark: Offset;
  /** The snapshot that is being downloaded from the leader, if any. */
  copy: SnapshotCopy | undefined;
}

export interface SnapshotCopy {
  readonly id: SnapshotId;
  /** Bytes stored so far. */
  position: number;
  /** The total size, which is known after the first part. */
  size: number;
}

/** Runs a pre-vote to learn whether it could win, without bumping its epoch (KIP-996). */
export interface Prospective extends Ballot {
  readonly name: 'prospective';
}

/** Has bumped the epoch and voted for itself. */
export interface Candidate extends Ballot {
  readonly name: 'candidate';
}

export interface Ballot {
  expiresAt: Instant;
  /** Whether the Vote requests have been sent. */
  requested: boolean;
  readonly granted: Set<NodeId>;
  /** The voters that granted their vote but have not caught up yet. */
  readonly provisional: Set<NodeId>;
  /** The voters that rejected the request or could not be reached. */
  readonly rejected: Set<NodeId>;
}

export interface Leader {
  readonly name: 'leader';
  /** The check-quorum deadline: the leader resigns unless a majority has fetched by then. */
  expiresAt: Instant;
  /** Offset of the leader-change record, the first of this epoch. */
  readonly epochStart: Offset;
  /** The set that `expiresAt` was computed for. */
  voters: VoterSet;
  /** By `keyText`. */
  readonly replicas: Map<string, ReplicaProgress>;
  /** The fetches in a long poll, at most one per replica, by `keyText`. */
  readonly waiting: Map<string, WaitingFetch>;
  /** When to announce the epoch again to voters that do not fetch. */
  announceAt: Instant;
}

/** What the leader knows of one voter or observer. */
export interface ReplicaProgress {
  readonly id: NodeId;
  readonly directoryId: Uuid;
  /** Up to this offset, the replica's log is flushed and matches the leader's. */
  logEndOffset: Offset;
  lastFetch: Instant;
  lastCaughtUp: Instant | undefined;
  /**
   * The leader's log end offset at `lastFetch`. If the next fetch reaches it, the replica was caught up at that time.
   */
  leaderEndOffset: Offset;
  /** The offset below which the replica has applied all records. */
  applied: Offset;
  /** The high watermark last sent to the replica. A waiting fetch returns early only for a higher one. */
  sentHighWatermark: Offset;
  /** These three are from the last fetch. */
  acceptsVoterRecords: boolean;
  address: string | undefined;
  incarnationId: Uuid | undefined;
  /** The process that fetched under this key before the present one. */
  formerIncarnationId: Uuid | undefined;
  /** The present process was taken for dead when another one fetched, and has then fetched again (R37). */
  hasDuplicate: boolean;
  /** The ping in flight to `address`, and when the last one was sent. */
  ping: RaftRequest | undefined;
  lastPing: Instant | undefined;
  /** When the last ping succeeded. Undefined if it failed. */
  lastReached: Instant | undefined;
}

export interface WaitingFetch {
  /** Identifies the request in the reply. */
  readonly call: number;
  readonly request: QuorumFetchRequest;
  readonly until: Instant;
}

/** Has resigned as leader of this epoch. Waits for one election timeout, so that another voter can take over. */
export interface Resigned {
  readonly name: 'resigned';
  expiresAt: Instant;
  /** The fetches of voters that should not take over. A response would make them start an election at once. */
  readonly waiting: Map<string, WaitingFetch>;
}

/** The valid role transitions. */
const transitions: Readonly<Record<RoleName, readonly RoleName[]>> = {
  unattached: ['unattached', 'follower', 'prospective'],
  follower: ['unattached', 'follower', 'prospective'],
  prospective: ['unattached', 'follower', 'candidate'],
  candidate: ['unattached', 'follower', 'leader'],
  leader: ['unattached', 'follower', 'resigned'],
  resigned: ['unattached', 'follower'],
};

/** Asserts that the transition is valid. Within its own epoch a leader can only resign. */
export function checkTransition(from: Role, to: Role, sameEpoch: boolean, epoch: LeaderEpoch): void {
  invariant(
    transitions[from.name].includes(to.name),
    `metadata quorum: invalid role transition from ${from.name} to ${to.name} (epoch ${epoch})`,
  );
  const deposed = from.name === 'leader' && to.name !== 'resigned';
  invariant(
    !(deposed && sameEpoch),
    `metadata quorum: the leader of epoch ${epoch} cannot become ${to.name} in the same epoch`,
  );
}
