import { type Instant, NO_OFFSET, type Offset } from '@moldau/core';
import { baseResponse } from './base-response.ts';
import { fetchPosition } from './fetch-position.ts';
import { committedOffset } from './high-watermark.ts';
import type { FetchSnapshotRequest, QuorumFetchRequest } from './messages.ts';
import type { QuorumState } from './quorum-state.ts';
import { type Leader, NEVER, type ReplicaProgress } from './role.ts';

/** An observer that stops fetching is forgotten after this time, as in Kafka. */
const OBSERVER_SESSION_MS = 300_000;
const WAIT_MS_MAX = 5_000;

export function pollLeader(quorum: QuorumState, role: Leader, now: Instant): void {
  const committed = committedOffset(flushedByVoters(quorum, role), role.epochStart);
  if (committed !== undefined) {
    quorum.raiseHighWatermark(committed);
    quorum.committedByLeader(committed);
  }
  for (const [replica, { call, request, until }] of role.waiting) {
    if (now < until && !hasUpdate(quorum, role, request)) continue;
    role.waiting.delete(replica);
    serve(quorum, role, call, request);
  }
  if (now >= role.announceAt) announceEpoch(quorum, role, now);
}

/** The flushed offset of each voter. The leader's own log also counts only as far as it is flushed. */
function flushedByVoters({ settings, log }: QuorumState, { replicas }: Leader): Offset[] {
  const { voters, nodeId } = settings;
  return voters.ids.map((id) => {
    if (id === nodeId) return log.flushedOffset;
    const replica = replicas.get(id);
    return replica !== undefined && voters.has(id, replica.directoryId) ? replica.logEndOffset : NO_OFFSET;
  });
}

/** Sends BeginQuorumEpoch to the voters that have not fetched recently. */
function announceEpoch(quorum: QuorumState, role: Leader, now: Instant): void {
  const { clusterId, nodeId, voters, fetchTimeoutMs } = quorum.settings;
  const interval = fetchTimeoutMs / 2;
  role.announceAt = (now + interval) as Instant;
  for (const voter of voters.except(nodeId)) {
    const lastFetch = role.replicas.get(voter)?.lastFetch;
    if (lastFetch !== undefined && now - lastFetch < interval) continue;
    quorum.send(voter, { type: 'beginQuorumEpoch', clusterId, epoch: quorum.epoch, leaderId: nodeId });
  }
  for (const [id, { lastFetch }] of role.replicas) {
    if (!voters.ids.includes(id) && now - lastFetch > OBSERVER_SESSION_MS) role.replicas.delete(id);
  }
}

export function handleFetch(
  quorum: QuorumState,
  role: Leader,
  call: number,
  request: QuorumFetchRequest,
  now: Instant,
): void {
  const matches = fetchPosition(quorum.log, request.fetchOffset, request.lastFetchedEpoch).kind === 'matches';
  const replica = recordFetch(quorum, role, request, matches ? request.fetchOffset : NO_OFFSET, now);
  if (request.highWatermark > replica.applied) {
    replica.applied = request.highWatermark;
    quorum.emit({ type: 'applied', node: request.replicaId, offset: replica.applied });
  }
  const previous = role.waiting.get(request.replicaId);
  if (previous !== undefined) quorum.reply(previous.call, baseResponse(quorum, previous.request));
  // The fetch is only queued here, so that `pollLeader` first updates the high watermark and then responds. The wait is
  // capped: a voter with a longer fetch timeout would otherwise fetch so rarely that this leader resigns.
  const until = (now + Math.min(request.maxWaitMs, quorum.settings.fetchTimeoutMs / 2, WAIT_MS_MAX)) as Instant;
  role.waiting.set(request.replicaId, { call, request, until });
}

/** Records a fetch. `logEndOffset` is NO_OFFSET unless the replica's log is a prefix of the leader's. */
function recordFetch(
  quorum: QuorumState,
  role: Leader,
  request: QuorumFetchRequest,
  logEndOffset: Offset,
  now: Instant,
): ReplicaProgress {
  let replica = role.replicas.get(request.replicaId);
  // A new directory id means a new disk, so the replica's previous progress no longer counts.
  if (replica?.directoryId !== request.replicaDirectoryId) {
    replica = {
      directoryId: request.replicaDirectoryId,
      logEndOffset: NO_OFFSET,
      lastFetch: now,
      lastCaughtUp: undefined,
      leaderEndOffset: quorum.log.endOffset,
      applied: 0 as Offset,
      sentHighWatermark: 0 as Offset,
    };
    role.replicas.set(request.replicaId, replica);
  }
  const { endOffset } = quorum.log;
  if (logEndOffset >= endOffset) replica.lastCaughtUp = now;
  else if (logEndOffset >= replica.leaderEndOffset) replica.lastCaughtUp = replica.lastFetch;
  // Fetches may be reordered, but a replica's flushed offset never decreases within an epoch.
  if (logEndOffset > replica.logEndOffset) replica.logEndOffset = logEndOffset;
  replica.leaderEndOffset = endOffset;
  replica.lastFetch = now;
  role.expiresAt = majorityExpiresAt(quorum, role);
  return replica;
}

/** When the leader must resign unless more fetches arrive: one fetch timeout after it last heard from a majority. */
function majorityExpiresAt({ settings }: QuorumState, role: Leader): Instant {
  const { voters, nodeId, fetchTimeoutMs } = settings;
  if (voters.majority === 1) return NEVER;
  const contacts = voters.except(nodeId).map((id) => role.replicas.get(id)?.lastFetch ?? Number.NEGATIVE_INFINITY);
  const decisive = contacts.sort((a, b) => b - a)[voters.majority - 2] ?? Number.NEGATIVE_INFINITY;
  return Math.max(role.expiresAt, decisive + fetchTimeoutMs) as Instant;
}

function hasUpdate({ log, highWatermark }: QuorumState, role: Leader, request: QuorumFetchRequest): boolean {
  const sentHighWatermark = role.replicas.get(request.replicaId)?.sentHighWatermark ?? 0;
  const sameLog = request.fetchOffset === log.endOffset && request.lastFetchedEpoch === log.lastEpoch;
  return !sameLog || highWatermark > Math.max(request.highWatermark, sentHighWatermark);
}

function serve(quorum: QuorumState, role: Leader, call: number, request: QuorumFetchRequest): void {
  const response = baseResponse(quorum, request);
  const position = fetchPosition(quorum.log, request.fetchOffset, request.lastFetchedEpoch);
  if (position.kind === 'diverges') {
    quorum.reply(call, { ...response, diverging: position.at });
  } else if (position.kind === 'behind') {
    quorum.reply(call, { ...response, snapshot: position.snapshot });
  } else {
    const replica = role.replicas.get(request.replicaId);
    if (replica !== undefined) replica.sentHighWatermark = quorum.highWatermark;
    const isEmpty = request.maxBytes === 0 || request.fetchOffset === quorum.log.endOffset;
    if (isEmpty) quorum.reply(call, response);
    else quorum.emit({ type: 'replyWithRecords', call, request, response });
  }
}

export function handleFetchSnapshot(
  quorum: QuorumState,
  role: Leader,
  call: number,
  request: FetchSnapshotRequest,
  now: Instant,
): void {
  const replica = role.replicas.get(request.replicaId);
  if (replica !== undefined) {
    replica.lastFetch = now;
    role.expiresAt = majorityExpiresAt(quorum, role);
  }
  quorum.emit({ type: 'replyWithSnapshot', call, request, response: baseResponse(quorum, request) });
}
