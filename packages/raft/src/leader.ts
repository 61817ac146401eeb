import { type Instant, instantAfter, NEVER, NO_OFFSET, type NodeId, type Offset } from '@moldau/core';
import { baseResponse } from './base-response.ts';
import { fetchPosition } from './fetch-position.ts';
import { committedOffset } from './high-watermark.ts';
import { beginQuorumEpoch, pingIfDue } from './membership/ping.ts';
import { keyText } from './membership/voter-set.ts';
import { type FetchSnapshotRequest, isSent, type QuorumFetchRequest } from './messages.ts';
import type { QuorumState } from './quorum-state.ts';
import {
  forgetReplacedObservers,
  progressOfNode,
  progressOfVoter,
  recordFetch,
  releaseFetch,
} from './replica-progress.ts';
import { resign } from './resigned.ts';
import type { Leader, ReplicaProgress } from './role.ts';

/** An observer that stops fetching is forgotten after this time, as in Kafka. */
const OBSERVER_SESSION_MS = 300_000;
const WAIT_MS_MAX = 5_000;

export function pollLeader(quorum: QuorumState, role: Leader, now: Instant): void {
  if (role.voters !== quorum.voters) adoptVoters(quorum, role, now);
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
  // A leader that is not a voter leads until its epoch and its voter set are committed (R19, R27).
  const isDone = !quorum.isVoter && quorum.isVoterSetCommitted && quorum.highWatermark > role.epochStart;
  if (isDone) resign(quorum, role, now);
  else if (now >= role.announceAt) announceEpoch(quorum, role, now);
}

/** Moves the check-quorum deadline to the new voter set. A leader that was alone had none. */
function adoptVoters(quorum: QuorumState, role: Leader, now: Instant): void {
  role.voters = quorum.voters;
  role.expiresAt = Math.min(role.expiresAt, now + quorum.settings.fetchTimeoutMs) as Instant;
  role.expiresAt = majorityExpiresAt(quorum, role);
}

/** The flushed offset of each voter. The leader's own log also counts only as far as it is flushed. */
function flushedByVoters(quorum: QuorumState, role: Leader): Offset[] {
  const { voters, log } = quorum;
  return voters.ids.map((id) =>
    quorum.isSelf(voters, id) ? log.flushedOffset : (progressOfVoter(role, voters, id)?.logEndOffset ?? NO_OFFSET),
  );
}

/** Sends BeginQuorumEpoch to the voters and registered observers that have not fetched recently. */
function announceEpoch(quorum: QuorumState, role: Leader, now: Instant): void {
  const { voters } = quorum;
  const interval = quorum.settings.fetchTimeoutMs / 2;
  role.announceAt = instantAfter(now, interval);
  const isSilent = (replica: ReplicaProgress | undefined) =>
    replica === undefined || now - replica.lastFetch >= interval;
  for (const voter of quorum.otherVoters) {
    if (isSilent(progressOfVoter(role, voters, voter)))
      quorum.send(voter, beginQuorumEpoch(quorum, voters.get(voter)?.directoryId));
  }
  for (const [id, address] of registeredObservers(quorum)) {
    if (isSilent(progressOfNode(role, id))) quorum.send(id, beginQuorumEpoch(quorum, undefined), address);
  }
  forgetReplacedObservers(quorum, role, now);
  for (const [key, { id, directoryId, lastFetch }] of role.replicas) {
    if (!voters.has(id, directoryId) && now - lastFetch > OBSERVER_SESSION_MS) role.replicas.delete(key);
  }
}

/**
 * An observer may know no present address of any voter, and then only the leader can reach out (R22). The voters of a
 * static quorum are at their configured addresses.
 */
function registeredObservers({ voters, settings }: QuorumState): Map<NodeId, string> {
  const nodes = voters.isKeyed ? (settings.membership?.registered?.() ?? []) : [];
  const observers = nodes.filter(({ id }) => id !== settings.nodeId && voters.get(id) === undefined);
  return new Map(observers.map(({ id, address }) => [id, address]));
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
  role.expiresAt = majorityExpiresAt(quorum, role);
  if (request.highWatermark > replica.applied) {
    replica.applied = request.highWatermark;
    quorum.emit({ type: 'applied', node: request.replicaId, offset: replica.applied });
  }
  pingIfDue(quorum, replica, now);
  const key = fetcherOf(request);
  releaseFetch(quorum, role, key);
  // The fetch is only queued here, so that `pollLeader` first updates the high watermark and then responds. The wait is
  // capped: a voter with a longer fetch timeout would otherwise fetch so rarely that this leader resigns.
  const until = instantAfter(now, Math.min(request.maxWaitMs, quorum.settings.fetchTimeoutMs / 2, WAIT_MS_MAX));
  role.waiting.set(key, { call, request, until });
}

function fetcherOf({ replicaId, replicaDirectoryId }: QuorumFetchRequest): string {
  return keyText(replicaId, replicaDirectoryId);
}

/** When the leader must resign unless more fetches arrive: one fetch timeout after it last heard from a majority. */
function majorityExpiresAt(quorum: QuorumState, role: Leader): Instant {
  const { voters, settings } = quorum;
  if (quorum.isOnlyVoter) return NEVER;
  const needed = quorum.isVoter ? voters.majority - 1 : voters.majority;
  const contacts = quorum.otherVoters.map(
    (id) => progressOfVoter(role, voters, id)?.lastFetch ?? Number.NEGATIVE_INFINITY,
  );
  const decisive = contacts.sort((a, b) => b - a)[needed - 1] ?? Number.NEGATIVE_INFINITY;
  return Math.max(role.expiresAt, decisive + settings.fetchTimeoutMs) as Instant;
}

function hasUpdate({ log, highWatermark }: QuorumState, role: Leader, request: QuorumFetchRequest): boolean {
  const sentHighWatermark = role.replicas.get(fetcherOf(request))?.sentHighWatermark ?? 0;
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
    const replica = role.replicas.get(fetcherOf(request));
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
  const { replicaId, replicaDirectoryId } = request;
  const replica = isSent(replicaDirectoryId)
    ? role.replicas.get(keyText(replicaId, replicaDirectoryId))
    : progressOfNode(role, replicaId);
  if (replica !== undefined) {
    replica.lastFetch = now;
    role.expiresAt = majorityExpiresAt(quorum, role);
  }
  quorum.emit({ type: 'replyWithSnapshot', call, request, response: baseResponse(quorum, request) });
}
