import type { Clock, Halt, LeaderEpoch, Logger, NodeId, Offset, Random, Timers, Uuid } from '@moldau/core';
import type { SnapshotId } from './messages.ts';
import type { RaftLog } from './raft-log.ts';
import type { RaftTransport } from './raft-transport.ts';
import type { VoteStore } from './vote-store.ts';
import type { Voter } from './voter-set.ts';

export interface QuorumOptions {
  readonly nodeId: NodeId;
  /** Identifies the directory that contains this node's metadata log. */
  readonly directoryId: Uuid;
  readonly clusterId: Uuid;
  /** A node that is not listed is an observer: it fetches, but neither votes nor counts toward a majority. */
  readonly voters: readonly Voter[];
  /** `controller.quorum.election.timeout.ms` */
  readonly electionTimeoutMs: number;
  /** `controller.quorum.fetch.timeout.ms` */
  readonly fetchTimeoutMs: number;
  /** `controller.quorum.election.backoff.max.ms` */
  readonly electionBackoffMaxMs: number;
  /** The size limit of one Fetch or FetchSnapshot response. The default suits a slow link. */
  readonly partBytesMax?: number | undefined;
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
