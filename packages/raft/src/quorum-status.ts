import {
  type Instant,
  type LeaderEpoch,
  NO_OFFSET,
  type NodeId,
  type Offset,
  type Uuid,
  ZERO_UUID,
} from '@moldau/core';
import type { QuorumState } from './quorum-state.ts';
import type { Leader, RoleName } from './role.ts';

/** The data for DescribeQuorum. Only the leader knows the replicas, so both lists are empty on other nodes. */
export interface QuorumStatus {
  readonly role: RoleName;
  /** NO_LEADER while none is known. */
  readonly leader: NodeId;
  readonly epoch: LeaderEpoch;
  readonly highWatermark: Offset;
  /** Sorted by id. */
  readonly voters: readonly ReplicaStatus[];
  readonly observers: readonly ReplicaStatus[];
}

export interface ReplicaStatus {
  readonly id: NodeId;
  /** ZERO_UUID until the replica has fetched from this leader. */
  readonly directoryId: Uuid;
  /** The flushed offset, or NO_OFFSET until the replica has fetched from this leader. */
  readonly logEndOffset: Offset;
  /** The time of the last fetch, if any. For the leader itself it is the current time. */
  readonly lastFetch: Instant | undefined;
  /** The last time at which the replica had all of the leader's records. */
  readonly lastCaughtUp: Instant | undefined;
}

export function quorumStatus(quorum: QuorumState, now: Instant): QuorumStatus {
  const { role, leader, epoch, highWatermark, settings } = quorum;
  const status = { role: role.name, leader, epoch, highWatermark };
  if (role.name !== 'leader') return { ...status, voters: [], observers: [] };
  const voters = settings.voters.ids;
  const observers = [...role.replicas.keys()].filter((id) => !voters.includes(id)).sort((a, b) => a - b);
  const describe = (id: NodeId) => replicaStatus(quorum, role, id, now);
  return { ...status, voters: voters.map(describe), observers: observers.map(describe) };
}

function replicaStatus({ settings, log }: QuorumState, { replicas }: Leader, id: NodeId, now: Instant): ReplicaStatus {
  if (id === settings.nodeId) {
    const { directoryId } = settings;
    return { id, directoryId, logEndOffset: log.flushedOffset, lastFetch: now, lastCaughtUp: now };
  }
  const replica = replicas.get(id);
  return {
    id,
    directoryId: replica?.directoryId ?? ZERO_UUID,
    logEndOffset: replica?.logEndOffset ?? NO_OFFSET,
    lastFetch: replica?.lastFetch,
    lastCaughtUp: replica?.lastCaughtUp,
  };
}
