// A replica that fetches is not always reachable, and a voter must be. The leader therefore sends BeginQuorumEpoch to
// every address that it may have to record, addressed to the replica's key (R21).

import { Errors, type Instant, type NodeId, type Uuid } from '@moldau/core';
import type { BeginQuorumEpochRequest, RaftRequest, RaftResponse } from '../messages.ts';
import type { QuorumState } from '../quorum-state.ts';
import type { Leader, ReplicaProgress } from '../role.ts';
import { keyText } from './voter-set.ts';

export function beginQuorumEpoch(quorum: QuorumState, voterDirectoryId: Uuid | undefined): BeginQuorumEpochRequest {
  const { clusterId, nodeId, membership } = quorum.settings;
  const request = { type: 'beginQuorumEpoch', clusterId, epoch: quorum.epoch, leaderId: nodeId } as const;
  return membership === undefined ? request : { ...request, leaderAddress: membership.address, voterDirectoryId };
}

/** Called for each fetch, so a replica that is down receives no pings. */
export function pingIfDue(quorum: QuorumState, replica: ReplicaProgress, now: Instant): void {
  const { id, directoryId, address, lastPing } = replica;
  if (address === undefined || !replica.acceptsVoterRecords || replica.ping !== undefined) return;
  const isRecorded = quorum.voters.has(id, directoryId) && quorum.voters.get(id)?.address === address;
  if (isRecorded || (lastPing !== undefined && now - lastPing < quorum.settings.fetchTimeoutMs / 2)) return;
  ping(quorum, replica, now);
}

/** Checks, once after each of its fetches, whether a replica's process still runs. */
export function probe(quorum: QuorumState, replica: ReplicaProgress, now: Instant): void {
  if (replica.ping === undefined && !isPingedSinceFetch(replica)) ping(quorum, replica, now);
}

/** Whether the replica's key was not found at its address after its last fetch. */
export function hasFailedProbe(replica: ReplicaProgress): boolean {
  return isPingedSinceFetch(replica) && replica.ping === undefined && replica.lastReached === undefined;
}

function isPingedSinceFetch({ lastPing, lastFetch }: ReplicaProgress): boolean {
  return lastPing !== undefined && lastPing > lastFetch;
}

function ping(quorum: QuorumState, replica: ReplicaProgress, now: Instant): void {
  replica.ping = { ...beginQuorumEpoch(quorum, undefined), voterDirectoryId: replica.directoryId };
  replica.lastPing = now;
  quorum.send(replica.id, replica.ping, replica.address);
}

export function handlePingResponse(
  role: Leader,
  from: NodeId,
  request: RaftRequest,
  response: RaftResponse | undefined,
  now: Instant,
): void {
  if (request.type !== 'beginQuorumEpoch' || request.voterDirectoryId === undefined) return;
  const replica = role.replicas.get(keyText(from, request.voterDirectoryId));
  if (replica?.ping !== request) return;
  replica.ping = undefined;
  replica.lastReached = response?.error === Errors.NONE ? now : undefined;
}

/** Pings follow fetches, so up to one and a half fetch timeouts can pass between two of them. */
export function isReachable({ settings }: QuorumState, { lastReached }: ReplicaProgress, now: Instant): boolean {
  return lastReached !== undefined && now - lastReached <= 2 * settings.fetchTimeoutMs;
}
