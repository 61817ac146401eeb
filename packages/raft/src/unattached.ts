import type { Instant, NodeId } from '@moldau/core';
import { canFetch, fetchRequest, RETRY_MS } from './fetching.ts';
import type { RaftRequest, RaftResponse } from './messages.ts';
import type { QuorumState } from './quorum-state.ts';
import { NEVER, type Unattached } from './role.ts';

/** A shorter backoff while the other voters are starting too. */
const RETRY_AT_START_MS = 5;

/** Sends empty fetches to the voters in turn. Any response names the leader, if known, and `learnEpoch` adopts it. */
export function pollUnattached(quorum: QuorumState, role: Unattached, now: Instant): void {
  if (role.inFlight !== undefined || now < role.fetchAt || !canFetch(quorum)) return;
  const { voters, nodeId } = quorum.settings;
  const others = role.awaited.size > 0 ? [...role.awaited] : voters.except(nodeId);
  const voter = others[role.nextVoter++ % others.length];
  if (voter === undefined) {
    role.fetchAt = NEVER;
    return;
  }
  role.inFlight = fetchRequest(quorum, { maxWaitMs: 0, maxBytes: 0 });
  quorum.send(voter, role.inFlight);
}

export function handleUnattachedResponse(
  role: Unattached,
  from: NodeId,
  request: RaftRequest,
  response: RaftResponse | undefined,
  now: Instant,
): void {
  if (response !== undefined) voterAppeared(role, from, now);
  if (request !== role.inFlight) return;
  role.inFlight = undefined;
  const isStarting = role.awaited.size > 0;
  role.fetchAt = (now + (isStarting ? RETRY_AT_START_MS : RETRY_MS)) as Instant;
}

/** Once all awaited voters have appeared and none knows a leader, the election starts immediately. */
export function voterAppeared(role: Unattached, voter: NodeId, now: Instant): void {
  if (role.awaited.delete(voter) && role.awaited.size === 0) role.expiresAt = now;
}
