// The leader tracks replicas by key, so a node that has lost its disk inherits nothing from its former self (R20).

import { type Instant, NO_OFFSET, type NodeId, type Offset } from '@moldau/core';
import { baseResponse } from './base-response.ts';
import { keyText, type VoterSet } from './membership/voter-set.ts';
import type { QuorumFetchRequest } from './messages.ts';
import type { QuorumState } from './quorum-state.ts';
import type { Leader, ReplicaProgress } from './role.ts';

/** The progress of the replica that is voter `id` of this set. Undefined if it has not fetched from this leader. */
export function progressOfVoter(role: Leader, voters: VoterSet, id: NodeId): ReplicaProgress | undefined {
  const directoryId = voters.get(id)?.directoryId;
  return directoryId === undefined ? progressOfNode(role, id) : role.replicas.get(keyText(id, directoryId));
}

/** The progress of the replica with this id that fetched last. */
export function progressOfNode({ replicas }: Leader, id: NodeId): ReplicaProgress | undefined {
  let newest: ReplicaProgress | undefined;
  for (const replica of replicas.values())
    if (replica.id === id && (newest === undefined || replica.lastFetch >= newest.lastFetch)) newest = replica;
  return newest;
}

/** Whether the replica has fetched within the fetch timeout. */
export function isFetching({ settings }: QuorumState, { lastFetch }: ReplicaProgress, now: Instant): boolean {
  return now - lastFetch <= settings.fetchTimeoutMs;
}

/** Records a fetch. `logEndOffset` is NO_OFFSET unless the replica's log is a prefix of the leader's. */
export function recordFetch(
  quorum: QuorumState,
  role: Leader,
  request: QuorumFetchRequest,
  logEndOffset: Offset,
  now: Instant,
): ReplicaProgress {
  const key = keyText(request.replicaId, request.replicaDirectoryId);
  const replica = role.replicas.get(key) ?? addReplica(quorum, role, request, now);
  if (request.incarnationId !== replica.incarnationId) {
    const hasReturned = request.incarnationId === replica.formerIncarnationId;
    replica.hasDuplicate = hasReturned && isFetching(quorum, replica, now);
    replica.formerIncarnationId = replica.incarnationId;
    replica.incarnationId = request.incarnationId;
  }
  const { endOffset } = quorum.log;
  if (logEndOffset >= endOffset) replica.lastCaughtUp = now;
  else if (logEndOffset >= replica.leaderEndOffset) replica.lastCaughtUp = replica.lastFetch;
  // Fetches may be reordered, but a replica's flushed offset never decreases within an epoch.
  if (logEndOffset > replica.logEndOffset) replica.logEndOffset = logEndOffset;
  replica.leaderEndOffset = endOffset;
  replica.lastFetch = now;
  replica.acceptsVoterRecords = request.acceptsVoterRecords === true;
  const address = request.replicaAddress || undefined;
  if (address !== replica.address) {
    replica.address = address;
    replica.ping = replica.lastPing = replica.lastReached = undefined;
  }
  return replica;
}

/**
 * A new directory id means a new disk, so an observer that has fallen silent is forgotten once its id fetches with another
 * directory. Two that both fetch are both served, because each would otherwise end the other's long poll.
 */
export function forgetReplacedObservers(quorum: QuorumState, role: Leader, now: Instant): void {
  for (const [key, replica] of role.replicas) {
    if (isFetching(quorum, replica, now) || replica.directoryId === quorum.voters.get(replica.id)?.directoryId)
      continue;
    if (progressOfNode(role, replica.id) !== replica) role.replicas.delete(key);
  }
}

function addReplica(quorum: QuorumState, role: Leader, request: QuorumFetchRequest, now: Instant): ReplicaProgress {
  const { replicaId: id, replicaDirectoryId: directoryId } = request;
  const replica: ReplicaProgress = {
    id,
    directoryId,
    logEndOffset: NO_OFFSET,
    lastFetch: now,
    lastCaughtUp: undefined,
    leaderEndOffset: quorum.log.endOffset,
    applied: 0 as Offset,
    sentHighWatermark: 0 as Offset,
    acceptsVoterRecords: false,
    address: undefined,
    incarnationId: request.incarnationId,
    formerIncarnationId: undefined,
    hasDuplicate: false,
    ping: undefined,
    lastPing: undefined,
    lastReached: undefined,
  };
  role.replicas.set(keyText(id, directoryId), replica);
  forgetReplacedObservers(quorum, role, now);
  return replica;
}

/** Sends an empty response to the waiting fetch of a replica, because a newer fetch replaces it. */
export function releaseFetch(quorum: QuorumState, role: Leader, key: string): void {
  const previous = role.waiting.get(key);
  if (previous !== undefined) quorum.reply(previous.call, baseResponse(quorum, previous.request));
}
