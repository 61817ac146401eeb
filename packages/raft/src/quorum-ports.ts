import type { Clock, Halt, LeaderEpoch, Logger, NodeId, Offset, PartStatus, Random, Timers, Uuid } from '@moldau/core';
import type { Voter } from './membership/voter-set.ts';
import type { SnapshotId } from './messages.ts';
import type { RaftLog } from './raft-log.ts';
import type { RaftTransport } from './raft-transport.ts';
import type { VoteStore } from './vote-store.ts';

export interface QuorumOptions {
  readonly nodeId: NodeId;
  /** Identifies the directory that contains this node's metadata log. */
  readonly directoryId: Uuid;
  readonly clusterId: Uuid;
  /**
   * The voters until the log contains a VotersRecord. A node that is not a voter is an observer: it fetches, but does
   * not count toward a majority. The list is empty on a node that joins a quorum whose log records its voters.
   */
  readonly voters: readonly Voter[];
  /** `controller.quorum.election.timeout.ms` */
  readonly electionTimeoutMs: number;
  /** `controller.quorum.fetch.timeout.ms` */
  readonly fetchTimeoutMs: number;
  /** `controller.quorum.election.backoff.max.ms` */
  readonly electionBackoffMaxMs: number;
  /** The size limit of one Fetch or FetchSnapshot response. The default suits a slow link. */
  readonly partBytesMax?: number | undefined;
  /** The peer address that a node without `membership` names in its requests, to differ from a copy of it (R37). */
  readonly address?: string | undefined;
  /** The addresses of the static voters. A process at such an address takes precedence over a copy of it. */
  readonly configuredAddresses?: ReadonlyMap<NodeId, string> | undefined;
  /** Without it the node supports only a static quorum. */
  readonly membership?: MembershipOptions | undefined;
  /**
   * The node neither starts an election nor grants a vote until its log reaches this epoch. After a recovery, a survivor
   * still has the former voter set until then.
   */
  readonly observesUntilEpoch?: LeaderEpoch | undefined;
}

/** What a node needs to take part in a quorum whose voters can change (KIP-853). */
export interface MembershipOptions {
  /** This node's peer address. A node without one cannot become a voter. */
  readonly address?: string | undefined;
  /** The addresses to query for the leader, in addition to the voters (R22). */
  seeds(): readonly string[];
  /** The registered brokers and controllers. A leader announces itself to those that do not fetch (R22). */
  registered?(): readonly { readonly id: NodeId; readonly address: string }[];
  /** The durable id of this node's history (R24). Undefined until a migration gives an older cluster one. */
  quorumId(): Uuid | undefined;
  /** Whether the directory is durably marked, so that no older version can run on it (R26). */
  acceptsVoterRecords(): boolean;
  /**
   * False if the node has joined a history that already has records. It then starts no election while its log is empty,
   * because that could begin a second history under the same quorum id.
   */
  readonly mayFound?: boolean | undefined;
}

export interface QuorumPorts {
  readonly log: RaftLog;
  readonly votes: VoteStore;
  readonly transport: RaftTransport;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly logger: Logger;
  readonly halt: Halt;
  /** Called in place of `halt` when another process runs under this node's key. It may store that before it halts (R37). */
  readonly haltAsDuplicate?: (reason: string) => void;
  /** Reports that the log rejects the leader's records. */
  readonly fetchStatus?: Pick<PartStatus, 'stopped' | 'resumed'>;
}

/** How the controller and the broker on this node observe the quorum. Callbacks come in the order of the events. */
export interface QuorumListener {
  /** This node leads `epoch`. The listener must not act as leader until the high watermark is above `epochStart`. */
  onLeader?(epoch: LeaderEpoch, epochStart: Offset): void;
  /** This node is not the leader. `leader` is NO_LEADER while none is known. */
  onFollower?(epoch: LeaderEpoch, leader: NodeId): void;
  /** All records below `highWatermark` are committed, and are in the local log or its snapshot. */
  onCommitted?(highWatermark: Offset): void;
  /** The log was replaced by this snapshot. The listener must load it before any later records. */
  onSnapshot?(id: SnapshotId): void;
  /** Leader only: `nodeId`, which may be this node, has now applied all records below `offset`. */
  onApplied?(nodeId: NodeId, offset: Offset): void;
}
