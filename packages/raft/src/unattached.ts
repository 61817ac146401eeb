// A node is unattached while it knows no leader of its epoch and holds no election. It searches for the leader with
// empty fetches, because every response names the leader that its sender knows. `learnEpoch` then makes the node a
// follower. A voter that has found no leader when its role expires starts a pre-vote.
//
// | The node                                               | Queries                        | Backoff           |
// |--------------------------------------------------------|--------------------------------|-------------------|
// | is the first voter, has just started, and misses some  | the missing voters, in turn    | RETRY_AT_START_MS |
// | knows other voters                                     | these in turn, and a seed each | RETRY_MS          |
// | knows no voter yet                                     | the seeds, in turn             | RETRY_MS          |
// | is the only voter                                      | no node                        |                   |
//
// The first voter is the one with the lowest id. It misses the voters from which it has had no fetch and no response.
// A seed is the peer address of a node that may know the leader.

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

/** Sends the next query, once the previous one has ended and its backoff has passed. */
export function pollUnattached(quorum: QuorumState, role: Unattached, now: Instant): void {
  if (role.inFlight !== undefined || now < role.fetchAt || !canFetch(quorum)) return;
  const voters = missesVoters(role) ? [...role.missingVoters] : quorum.otherVoters;
  const voter = voters[role.nextVoter++ % voters.length];
  const maySearchBySeeds = !quorum.isOnlyVoter && quorum.settings.membership !== undefined;
  if (voter !== undefined) {
    role.inFlight = fetchRequest(quorum, EMPTY_FETCH);
    quorum.send(voter, role.inFlight);
    // The known voters may all be gone, which must not delay the search (R22).
    if (!missesVoters(role)) querySeeds(quorum, 1);
  } else if (maySearchBySeeds) {
    role.inFlight = querySeeds(quorum, 1);
    // If there is no seed at the moment, no response will set the backoff.
    role.fetchAt = instantAfter(now, RETRY_MS);
  } else {
    role.fetchAt = NEVER;
  }
}

/** Sends an empty fetch to each of the next seeds. Returns the last request, or undefined if it has sent none. */
export function querySeeds(quorum: QuorumState, count = SEEDS_PER_PRE_VOTE): RaftRequest | undefined {
  if (!canFetch(quorum)) return undefined;
  let request: RaftRequest | undefined;
  for (const seed of quorum.addresses.nextSeeds(count)) {
    request = fetchRequest(quorum, EMPTY_FETCH);
    quorum.send(NO_LEADER, request, seed);
  }
  return request;
}

/** Handles a response that has named no leader. `response` is undefined if the request has failed. */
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
  role.fetchAt = instantAfter(now, missesVoters(role) ? RETRY_AT_START_MS : RETRY_MS);
}

/** When the last missing voter appears, all voters run and none has named a leader. So the election starts at once. */
export function voterAppeared(role: Unattached, voter: NodeId, now: Instant): void {
  if (role.missingVoters.delete(voter) && !missesVoters(role)) role.expiresAt = now;
}

function missesVoters(role: Unattached): boolean {
  return role.missingVoters.size > 0;
}
