import { Errors, type Instant, instantAfter, NEVER, NO_LEADER, type Offset } from '@moldau/core';
import { truncationPoint } from './fetch-position.ts';
import { canFetch, fetchRequest, RETRY_MS } from './fetching.ts';
import type {
  FetchSnapshotRequest,
  FetchSnapshotResponse,
  QuorumFetchResponse,
  RaftRequest,
  RaftResponse,
} from './messages.ts';
import type { QuorumState } from './quorum-state.ts';
import type { Follower, SnapshotCopy } from './role.ts';
import { backoff, becomeProspective, becomeUnattached } from './transition.ts';

/**
 * The size limit of a response. A link of a few Mbit/s delivers this much within the fetch timeout, whereas a much
 * larger response would time out on every attempt.
 */
const PART_BYTES_MAX = 256 * 1024;
const FIRST_BYTES_MAX = 16 * 1024;

/** Several long polls fit into one fetch timeout, so that one late response does not look like a dead leader. */
const WAITS_PER_TIMEOUT = 4;

export function pollFollower(quorum: QuorumState, role: Follower, now: Instant): void {
  const { log } = quorum;
  // Records below the log start offset are in a snapshot, and therefore committed.
  const committed = Math.max(log.startOffset, Math.min(role.leaderHighWatermark, log.endOffset));
  quorum.raiseHighWatermark(committed as Offset);
  quorum.committedByLeader(role.leaderHighWatermark);
  if (role.inFlight !== undefined || role.changingLog || now < role.fetchAt || !canFetch(quorum)) return;
  role.inFlight = role.copy === undefined ? nextFetch(quorum, role) : nextPart(quorum, role.copy);
  quorum.send(role.leader, role.inFlight);
}

function nextFetch(quorum: QuorumState, role: Follower): RaftRequest {
  // The first response proves that the leader is alive, so it must be quick and small.
  if (!role.hasFetched) return fetchRequest(quorum, { maxWaitMs: 0, maxBytes: FIRST_BYTES_MAX });
  const { fetchTimeoutMs, partBytesMax = PART_BYTES_MAX } = quorum.settings;
  const maxWaitMs = Math.floor(fetchTimeoutMs / WAITS_PER_TIMEOUT);
  return fetchRequest(quorum, { maxWaitMs, maxBytes: partBytesMax });
}

function nextPart(quorum: QuorumState, copy: SnapshotCopy): FetchSnapshotRequest {
  const { clusterId, nodeId, directoryId, membership, partBytesMax = PART_BYTES_MAX } = quorum.settings;
  return {
    type: 'fetchSnapshot',
    clusterId,
    epoch: quorum.epoch,
    replicaId: nodeId,
    ...(membership && { replicaDirectoryId: directoryId }),
    snapshot: copy.id,
    position: copy.position,
    maxBytes: partBytesMax,
  };
}

export function handleFollowerResponse(
  quorum: QuorumState,
  role: Follower,
  request: RaftRequest,
  response: RaftResponse | undefined,
  now: Instant,
): void {
  if (request !== role.inFlight) return;
  role.inFlight = undefined;
  if (response === undefined || response.error !== Errors.NONE) {
    role.fetchAt = instantAfter(now, RETRY_MS);
    role.copy = undefined;
    if (response === undefined || deniesLeadership(response)) suspectLeader(quorum, role, now);
    return;
  }
  role.hasFetched = true;
  role.hasReportedDuplicate = false;
  role.expiresAt = instantAfter(now, quorum.settings.fetchTimeoutMs);
  if (response.type === 'fetch') handleFetchResponse(quorum, role, response);
  if (response.type === 'fetchSnapshot') handleSnapshotPart(quorum, role, response, now);
}

function deniesLeadership({ error }: RaftResponse): boolean {
  return error === Errors.NOT_LEADER_OR_FOLLOWER || error === Errors.UNKNOWN_LEADER_EPOCH;
}

/**
 * Handles a sign that the leader is gone, without waiting for the fetch timeout. A voter starts a pre-vote, and an
 * observer looks for a new leader. A follower that has not fetched successfully only shortens its timeout.
 */
export function suspectLeader(quorum: QuorumState, role: Follower, now: Instant): void {
  if (!role.hasFetched) {
    role.expiresAt = Math.min(role.expiresAt, backoff(quorum, now)) as Instant;
    return;
  }
  role.hasFetched = false;
  abandonLeader(quorum, now);
}

export function abandonLeader(quorum: QuorumState, now: Instant): void {
  if (quorum.mayStartElection) becomeProspective(quorum, now);
  else becomeUnattached(quorum, now, undefined, { ...quorum.vote, leader: NO_LEADER });
}

function handleFetchResponse(quorum: QuorumState, role: Follower, response: QuorumFetchResponse): void {
  const { log } = quorum;
  const { snapshot, diverging, records } = response;
  const committed = Math.max(quorum.highWatermark, log.committedOffset);
  const from = snapshot?.endOffset ?? (diverging && truncationPoint(log, diverging));
  if (from !== undefined && from < committed) {
    // Committed records are never truncated, even if the leader requests it (R10).
    const where = `its log continues at offset ${from}, below the high watermark ${committed}`;
    quorum.halt(`leader ${quorum.leader} of epoch ${quorum.epoch} lacks committed metadata: ${where}`);
  } else if (snapshot !== undefined) {
    role.copy = { id: snapshot, position: 0, size: 0 };
  } else if (from !== undefined) {
    role.changingLog = true;
    quorum.emit({ type: 'truncate', offset: from });
  } else {
    role.leaderHighWatermark = response.highWatermark;
    if (records.length === 0) return;
    role.changingLog = true;
    quorum.emit({ type: 'appendFetched', records });
  }
}

function handleSnapshotPart(quorum: QuorumState, role: Follower, response: FetchSnapshotResponse, now: Instant): void {
  const { copy } = role;
  if (copy === undefined || response.position !== copy.position || response.bytes.length === 0) {
    role.copy = undefined;
    role.fetchAt = instantAfter(now, RETRY_MS);
    return;
  }
  copy.size = response.size;
  role.changingLog = true;
  // A slow local disk must not cause a fetch timeout, or the snapshot download would restart forever.
  role.expiresAt = NEVER;
  quorum.emit({ type: 'storeSnapshot', copy, bytes: response.bytes });
}

/** Continues the snapshot download after a part has been written. Ignores a download that has been abandoned. */
export function snapshotStored(
  quorum: QuorumState,
  role: Follower,
  copy: SnapshotCopy,
  bytes: number,
  now: Instant,
): void {
  if (role.copy !== copy) return;
  role.expiresAt = instantAfter(now, quorum.settings.fetchTimeoutMs);
  copy.position += bytes;
  const isWhole = copy.position === copy.size;
  if (isWhole) quorum.emit({ type: 'installSnapshot', id: copy.id });
  else logChanged(role, bytes === 0, now);
  if (isWhole || bytes === 0) role.copy = undefined;
}

/** Called when the requested log change is done. If the log `rejected` it, the fetch is retried after a backoff. */
export function logChanged(role: Follower, rejected: boolean, now: Instant): void {
  role.changingLog = false;
  if (rejected) role.fetchAt = instantAfter(now, RETRY_MS);
}
