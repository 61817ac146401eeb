// The initial state and the timeout of each role. The valid transitions are listed in role.ts.

import { type Instant, instantAfter, type LeaderEpoch, NEVER, NO_LEADER, type NodeId, type Offset } from '@moldau/core';
import type { QuorumState } from './quorum-state.ts';
import type { Ballot, ReplicaProgress, Resigned } from './role.ts';

/**
 * At startup, the voter with the lowest id begins an election after FIRST_ELECTION_MS, or as soon as it has heard from
 * all others. Each further voter waits STAGGER_MS longer, so that the first election has only one candidate.
 */
const FIRST_ELECTION_MS = 50;
const STAGGER_MS = 100;

/** The shortest election backoff. It gives another voter time for one round trip. */
const BACKOFF_MIN_MS = 20;

/**
 * Enters the first role. The short startup election delay also applies after a restart: a pre-vote does not disturb a
 * working leader, and a restarted cluster recovers quickly.
 */
export function becomeStarted(quorum: QuorumState, now: Instant): void {
  const { voters, mayStartElection } = quorum;
  const rank = quorum.isVoter ? voters.rank(quorum.settings.nodeId) : voters.ids.length;
  const delayMs = quorum.isOnlyVoter ? 0 : FIRST_ELECTION_MS + STAGGER_MS * rank;
  const electionAt = mayStartElection ? instantAfter(now, delayMs) : NEVER;
  const missingVoters = new Set(rank === 0 && mayStartElection ? quorum.otherVoters : []);
  if (quorum.vote.leader === NO_LEADER) becomeUnattached(quorum, now, electionAt, undefined, missingVoters);
  else becomeFollower(quorum, quorum.vote.leader, now, mayStartElection ? electionAt : undefined);
}

/** Looks for a leader. A voter starts an election at `expiresAt`. */
export function becomeUnattached(
  quorum: QuorumState,
  now: Instant,
  expiresAt: Instant = electionTimeout(quorum, now),
  vote = quorum.vote,
  missingVoters = new Set<NodeId>(),
): void {
  const { nodeId } = quorum.settings;
  quorum.become(
    {
      name: 'unattached',
      expiresAt: quorum.mayStartElection ? expiresAt : NEVER,
      inFlight: undefined,
      fetchAt: now,
      // Each node begins with a different voter, so that they do not all query the same one.
      nextVoter: nodeId % Math.max(1, quorum.voters.ids.length),
      missingVoters,
    },
    vote,
  );
}

export function becomeFollower(
  quorum: QuorumState,
  leader: NodeId,
  now: Instant,
  expiresAt: Instant = instantAfter(now, quorum.settings.fetchTimeoutMs),
  vote = quorum.vote,
): void {
  quorum.become(
    {
      name: 'follower',
      leader,
      expiresAt,
      hasFetched: false,
      hasReportedDuplicate: false,
      inFlight: undefined,
      fetchAt: now,
      changingLog: false,
      leaderHighWatermark: 0 as Offset,
      copy: undefined,
    },
    vote.leader === leader ? vote : { ...vote, leader },
  );
}

export function becomeProspective(quorum: QuorumState, now: Instant): void {
  quorum.become({
    name: 'prospective',
    expiresAt: electionTimeout(quorum, now),
    ...emptyBallot(),
  });
}

function emptyBallot(): Omit<Ballot, 'expiresAt'> {
  return { requested: false, granted: new Set(), provisional: new Set(), rejected: new Set() };
}

/** The candidate's own vote counts once it is on disk. */
export function becomeCandidate(quorum: QuorumState, now: Instant): void {
  const { nodeId, directoryId } = quorum.settings;
  const epoch = (quorum.epoch + 1) as LeaderEpoch;
  quorum.become(
    {
      name: 'candidate',
      expiresAt: electionTimeout(quorum, now),
      ...emptyBallot(),
    },
    { epoch, votedFor: nodeId, votedDirectoryId: directoryId, leader: NO_LEADER },
  );
}

export function becomeLeader(quorum: QuorumState, granting: readonly NodeId[], now: Instant): void {
  const { voters } = quorum;
  const { fetchTimeoutMs } = quorum.settings;
  const replicas = new Map<string, ReplicaProgress>();
  quorum.become({
    name: 'leader',
    expiresAt: quorum.isOnlyVoter ? NEVER : instantAfter(now, fetchTimeoutMs),
    epochStart: quorum.log.endOffset,
    voters,
    replicas,
    waiting: new Map(),
    announceAt: now,
  });
  quorum.emit({ type: 'appendLeaderChange', epoch: quorum.epoch, voters: voters.ids, granting });
}

export function becomeResigned(quorum: QuorumState, now: Instant, waiting: Resigned['waiting']): void {
  quorum.become({ name: 'resigned', expiresAt: electionTimeout(quorum, now), waiting });
}

/** After a lost election, follows this epoch's leader again, if there is one, and retries after a random backoff. */
export function retryElectionLater(quorum: QuorumState, now: Instant): void {
  const again = backoff(quorum, now);
  if (quorum.vote.leader === NO_LEADER) becomeUnattached(quorum, now, again);
  else becomeFollower(quorum, quorum.vote.leader, now, again);
}

export function backoff(quorum: QuorumState, now: Instant): Instant {
  return quorum.between(now, BACKOFF_MIN_MS, Math.max(BACKOFF_MIN_MS, quorum.settings.electionBackoffMaxMs));
}

function electionTimeout(quorum: QuorumState, now: Instant): Instant {
  return quorum.between(now, quorum.settings.electionTimeoutMs, 2 * quorum.settings.electionTimeoutMs);
}
