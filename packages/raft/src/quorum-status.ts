import {
  type Instant,
  type LeaderEpoch,
  NO_OFFSET,
  type NodeId,
  type Offset,
  type Uuid,
  ZERO_UUID,
} from '@moldau/core';
import type { ForeignNode } from './membership/foreign-nodes.ts';
import { isReachable } from './membership/ping.ts';
import type { Voter, VoterSet } from './membership/voter-set.ts';
import type { QuorumState } from './quorum-state.ts';
import { progressOfVoter } from './replica-progress.ts';
import type { ReplicaProgress, RoleName } from './role.ts';

/**
 * The data for DescribeQuorum. Only the leader knows the replicas, so both lists are empty on other nodes. The optional
 * fields need `QuorumOptions.membership`.
 */
export interface QuorumStatus {
  readonly role: RoleName;
  /** NO_LEADER while none is known. */
  readonly leader: NodeId;
  readonly epoch: LeaderEpoch;
  readonly highWatermark: Offset;
  /** Sorted by id. */
  readonly voters: readonly ReplicaStatus[];
  /** A voter that has lost its disk is listed here with its new key, and above with the former one. */
  readonly observers: readonly ReplicaStatus[];
  readonly quorumId?: Uuid | undefined;
  readonly leaderAddress?: string | undefined;
  readonly foreignNodes?: readonly ForeignNode[];
  /** The newest set that this node knows, in any role. */
  readonly voterSet?: VoterSet;
  readonly hasVoterRecord?: boolean;
  readonly isVoterSetCommitted?: boolean;
}

export interface ReplicaStatus {
  readonly id: NodeId;
  /** For a static voter it is ZERO_UUID until the replica has fetched from this leader. */
  readonly directoryId: Uuid;
  /** The flushed offset, or NO_OFFSET until the replica has fetched from this leader. */
  readonly logEndOffset: Offset;
  /** The time of the last fetch, if any. For the leader itself it is the current time. */
  readonly lastFetch: Instant | undefined;
  /** The last time at which the replica had all of the leader's records. */
  readonly lastCaughtUp: Instant | undefined;
  /** The address that the replica names in its fetches. */
  readonly address?: string | undefined;
  /** A voter's address in the VotersRecord. */
  readonly recordedAddress?: string | undefined;
  /** Whether the replica has responded to a ping at `address`. A voter at its recorded address receives no pings. */
  readonly isReachable?: boolean;
  readonly acceptsVoterRecords?: boolean;
}

/** A replica's own state, which QuorumStatus omits. */
export interface OwnStatus {
  readonly isVoter: boolean;
  /** The replica is a voter, or does not know yet that its removal is committed. */
  readonly mayLead: boolean;
  /** The replica leads, or its fetches from the leader succeed. */
  readonly hasLiveLeader: boolean;
  readonly votedFor: NodeId;
  readonly logEndOffset: Offset;
}

export function ownStatus({ isVoter, mayLead, role, vote, log }: QuorumState): OwnStatus {
  const hasLiveLeader = role.name === 'leader' || (role.name === 'follower' && role.hasFetched);
  return { isVoter, mayLead, hasLiveLeader, votedFor: vote.votedFor, logEndOffset: log.endOffset };
}

export function quorumStatus(quorum: QuorumState, now: Instant): QuorumStatus {
  const { role, leader, epoch, highWatermark, voters, settings } = quorum;
  const status = { role: role.name, leader, epoch, highWatermark, ...membershipStatus(quorum) };
  if (role.name !== 'leader') return { ...status, voters: [], observers: [] };
  const observers = [...role.replicas.values()]
    .filter(({ id, directoryId }) => !voters.has(id, directoryId))
    .map((replica) => replicaStatus(quorum, replica, replica, now));
  if (!quorum.isVoter) observers.push(leaderStatus(quorum, now));
  return {
    ...status,
    voters: voters.voters.map((voter) => ({
      ...(quorum.isSelf(voters, voter.id)
        ? leaderStatus(quorum, now)
        : replicaStatus(quorum, voter, progressOfVoter(role, voters, voter.id), now)),
      ...(settings.membership && { recordedAddress: voter.address }),
    })),
    observers: observers.sort((a, b) => a.id - b.id),
  };
}

function membershipStatus(quorum: QuorumState): Partial<QuorumStatus> {
  const { settings, log, voters, addresses, isVoterSetCommitted } = quorum;
  if (settings.membership === undefined) return {};
  return {
    quorumId: settings.membership.quorumId(),
    leaderAddress: addresses.ofLeader,
    voterSet: voters,
    hasVoterRecord: log.voterHistory.latest !== undefined,
    isVoterSetCommitted,
  };
}

function leaderStatus({ settings, log }: QuorumState, now: Instant): ReplicaStatus {
  const { nodeId: id, directoryId, membership } = settings;
  const status = { id, directoryId, logEndOffset: log.flushedOffset, lastFetch: now, lastCaughtUp: now };
  if (membership === undefined) return status;
  const { address } = membership;
  return { ...status, address, isReachable: true, acceptsVoterRecords: membership.acceptsVoterRecords() };
}

function replicaStatus(
  quorum: QuorumState,
  { id, directoryId }: Voter,
  replica: ReplicaProgress | undefined,
  now: Instant,
): ReplicaStatus {
  const status = {
    id,
    directoryId: directoryId ?? replica?.directoryId ?? ZERO_UUID,
    logEndOffset: replica?.logEndOffset ?? NO_OFFSET,
    lastFetch: replica?.lastFetch,
    lastCaughtUp: replica?.lastCaughtUp,
  };
  if (quorum.settings.membership === undefined || replica === undefined) return status;
  const { address, acceptsVoterRecords } = replica;
  return { ...status, address, isReachable: isReachable(quorum, replica, now), acceptsVoterRecords };
}
