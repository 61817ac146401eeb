import { type Instant, instantAfter, NEVER, NO_LEADER, type NodeId } from '@moldau/core';
import { canFetch, fetchRequest, RETRY_MS } from './fetching.ts';
import type { RaftRequest, RaftResponse } from './messages.ts';
import type { QuorumState } from './quorum-state.ts';
import type { Unattached } from './role.ts';

/** A shorter backoff while the other voters are starting too. */
const RETRY_AT_START_MS = 5;

/** How many seeds a voter queries with each pre-vote. */
const SEEDS_PER_PRE_VOTE = 3;

const EMPTY_FETCH = { maxWaitMs: 0, maxBytes: 0 };

/**
 * Sends empty fetches to the voters in turn. Any response names the leader, if known, and `learnEpoch` adopts it. Each
 * fetch to a voter goes with one to a seed, so that voters that are gone do not delay the search (R22).
 */
export function pollUnattached(quorum: QuorumState, role: Unattached, now: Instant): void {
  if (role.inFlight !== undefined || now < role.fetchAt || !canFetch(quorum)) return;
  const others = role.awaited.size > 0 ? [...role.awaited] : quorum.otherVoters;
  const voter = others[role.nextVoter++ % others.length];
  if (voter !== undefined) {
    role.inFlight = fetchRequest(quorum, EMPTY_FETCH);
    quorum.send(voter, role.inFlight);
    if (role.awaited.size === 0) querySeeds(quorum, 1);
  } else if (quorum.isOnlyVoter || quorum.settings.membership === undefined) {
    role.fetchAt = NEVER;
  } else {
    role.inFlight = querySeeds(quorum, 1);
    role.fetchAt = instantAfter(now, RETRY_MS);
  }
}

/** Sends an empty fetch to the next seeds, and returns the last one. */
export function querySeeds(quorum: QuorumState, count = SEEDS_PER_PRE_VOTE): RaftRequest | undefined {
  if (!canFetch(quorum)) return undefined;
  let request: RaftRequest | undefined;
  for (const seed of quorum.addresses.nextSeeds(count)) {
    request = fetchRequest(quorum, EMPTY_FETCH);
    quorum.send(NO_LEADER, request, seed);
  }
  return request;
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
  role.fetchAt = instantAfter(now, isStarting ? RETRY_AT_START_MS : RETRY_MS);
}

/** Once all awaited voters have appeared and none knows a leader, the election starts immediately. */
export function voterAppeared(role: Unattached, voter: NodeId, now: Instant): void {
  if (role.awaited.delete(voter) && role.awaited.size === 0) role.expiresAt = now;
}
