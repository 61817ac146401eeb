import { type ErrorCode, Errors, type Instant, NO_LEADER } from '@moldau/core';
import { baseResponse } from './base-response.ts';
import { learnEpoch } from './learn-epoch.ts';
import { isSent, type VoteRequest, type VoteResponse } from './messages.ts';
import type { QuorumState } from './quorum-state.ts';
import { becomeProspective, becomeUnattached } from './transition.ts';

/** Handles a Vote request. QuorumState ensures that a granted vote is on disk before the response is sent. */
export function vote(quorum: QuorumState, request: VoteRequest, now: Instant): VoteResponse {
  const error = invalid(quorum, request);
  if (error !== undefined) return baseResponse(quorum, request, error);
  learnEpoch(quorum, request.epoch, NO_LEADER, now);
  const granted = request.preVote ? wouldVote(quorum, request) : canVote(quorum, request);
  if (granted && !request.preVote) {
    becomeUnattached(quorum, now, undefined, {
      epoch: request.epoch,
      votedFor: request.candidateId,
      votedDirectoryId: request.candidateDirectoryId,
      leader: NO_LEADER,
    });
  }
  if (blocksCandidate(quorum, request)) becomeProspective(quorum, now);
  return { ...baseResponse(quorum, request), granted };
}

/**
 * Whether a candidate needs the vote of this observer, which has a newer log and knows no working leader. The change
 * that added the observer is only in the candidate's log, and no voter may be able to win. The observer then runs one
 * election among the voters of its own log (R27).
 */
function blocksCandidate(quorum: QuorumState, request: VoteRequest): boolean {
  const { role } = quorum;
  const isLeaderless = role.name === 'unattached' || (role.name === 'follower' && !role.hasFetched);
  return (
    request.preVote && isLeaderless && !quorum.mayLead && quorum.voters.isKeyed && compareLogs(request, quorum) < 0
  );
}

/**
 * A request that names this node's key is valid whatever this node's voter set says, because the candidate may have a
 * newer one (R18). The voters of a static quorum must agree on the set.
 */
function invalid(quorum: QuorumState, request: VoteRequest): ErrorCode | undefined {
  const { nodeId, directoryId } = quorum.settings;
  const isKeyed = isSent(request.voterDirectoryId);
  const isAddressee = isKeyed ? request.voterDirectoryId === directoryId : quorum.isVoter;
  if (request.voterId !== nodeId || !isAddressee || quorum.awaitsRecovery) return Errors.INVALID_VOTER_KEY;
  if (!isKeyed && !quorum.voters.has(request.candidateId, request.candidateDirectoryId))
    return Errors.INCONSISTENT_VOTER_SET;
  return request.epoch < quorum.epoch ? Errors.FENCED_LEADER_EPOCH : undefined;
}

/**
 * A voter grants one vote per epoch, only while it knows no leader, and only to a log at least as up to date as its
 * own.
 */
function canVote(quorum: QuorumState, request: VoteRequest): boolean {
  const { votedFor, votedDirectoryId = request.candidateDirectoryId } = quorum.vote;
  const free = votedFor === NO_LEADER || votedFor === request.candidateId;
  const isSame = votedDirectoryId === request.candidateDirectoryId;
  return free && isSame && quorum.leader === NO_LEADER && compareLogs(request, quorum) >= 0;
}

/**
 * A pre-vote is not binding, and a voter with a working leader rejects it (KIP-996). When a leader dies, all followers
 * request pre-votes at once, and granting them all would split the vote. So if the logs are equal, a voter in its own
 * pre-vote rejects a candidate with a higher id, unless that candidate has already rejected this voter.
 */
function wouldVote(quorum: QuorumState, request: VoteRequest): boolean {
  const { role } = quorum;
  if (role.name === 'leader' || (role.name === 'follower' && role.hasFetched)) return false;
  const order = compareLogs(request, quorum);
  const goesFirst =
    role.name === 'prospective' &&
    order === 0 &&
    quorum.settings.nodeId < request.candidateId &&
    !role.rejected.has(request.candidateId);
  return order >= 0 && !goesFirst;
}

/** Positive if the candidate's log is more up to date, by last epoch and then by end offset. */
function compareLogs(candidate: VoteRequest, { log }: QuorumState): number {
  return candidate.lastEpoch - log.lastEpoch || candidate.lastEpochEndOffset - log.endOffset;
}
