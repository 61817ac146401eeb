import type { Instant, NodeId } from '@moldau/core';
import type { RaftRequest, RaftResponse } from './messages.ts';
import type { QuorumState } from './quorum-state.ts';
import type { Ballot, Candidate, Prospective } from './role.ts';
import { becomeCandidate, becomeLeader, retryElectionLater } from './transition.ts';
import { querySeeds } from './unattached.ts';

/** Drives one round of voting. A pre-vote and a real election follow the same steps. */
export function pollElection(quorum: QuorumState, role: Prospective | Candidate, now: Instant): void {
  const { voters } = quorum;
  const { nodeId } = quorum.settings;
  if (!role.requested) {
    role.requested = true;
    for (const voter of quorum.otherVoters) quorum.send(voter, voteRequest(quorum, voter, role.name));
    // All the voters that this node knows may be gone, and another node may know the leader (R22).
    if (role.name === 'prospective' && !quorum.isOnlyVoter) querySeeds(quorum);
  }
  // A removed node does not count its own vote (R19).
  const countsItself = quorum.isVoter && (role.name === 'prospective' || quorum.isVoteFlushed);
  if (countsItself) grant(quorum, role, nodeId, !quorum.hasCaughtUp);

  const votes = role.granted.size + role.provisional.size;
  if (votes >= voters.majority && coversCommittedRecords(quorum, role)) {
    if (role.name === 'prospective') becomeCandidate(quorum, now);
    else becomeLeader(quorum, [...role.granted, ...role.provisional], now);
  } else if (
    role.rejected.size > voters.ids.length - voters.majority ||
    votes + role.rejected.size === voters.ids.length
  ) {
    retryElectionLater(quorum, now);
  }
}

/**
 * Whether the votes show that the candidate has every committed record that still exists (R13). Any number of the
 * provisional voters may have lost their disks, so the other votes must overlap every majority, unless all voters agree.
 * If the candidate's log is empty, so are those of its voters, and the cluster is new.
 */
function coversCommittedRecords({ log, voters }: QuorumState, { granted, provisional }: Ballot): boolean {
  const overlapsEveryMajority = granted.size + voters.majority > voters.ids.length;
  const isUnanimous = granted.size + provisional.size === voters.ids.length;
  return overlapsEveryMajority || isUnanimous || log.endOffset === 0;
}

/** A voter that is identified by its key still has its disk, so its vote is never provisional. */
function grant({ voters }: QuorumState, ballot: Ballot, voter: NodeId, provisional: boolean): void {
  (provisional && !voters.isKeyed ? ballot.provisional : ballot.granted).add(voter);
}

function voteRequest(quorum: QuorumState, voterId: NodeId, role: 'prospective' | 'candidate'): RaftRequest {
  const { clusterId, nodeId, directoryId, membership } = quorum.settings;
  return {
    type: 'vote',
    clusterId,
    epoch: quorum.epoch,
    candidateId: nodeId,
    candidateDirectoryId: directoryId,
    lastEpoch: quorum.log.lastEpoch,
    lastEpochEndOffset: quorum.log.endOffset,
    preVote: role === 'prospective',
    voterId,
    ...(membership && { voterDirectoryId: quorum.voters.get(voterId)?.directoryId }),
    ...(quorum.ownAddress && { candidateAddress: quorum.ownAddress }),
  };
}

/** Counts a vote. Ignores responses from an earlier epoch, and pre-vote responses in a real election or vice versa. */
export function handleVoteResponse(
  quorum: QuorumState,
  role: Prospective | Candidate,
  from: NodeId,
  request: RaftRequest,
  response: RaftResponse | undefined,
): void {
  if (request.type !== 'vote' || request.epoch !== quorum.epoch) return;
  if (request.preVote !== (role.name === 'prospective')) return;
  // The request may be from an earlier pre-vote, before the voter set changed.
  const voter = quorum.voters.get(from);
  if (voter === undefined || voter.directoryId !== request.voterDirectoryId) return;
  if (response?.type === 'vote' && response.granted) grant(quorum, role, from, response.provisional);
  else role.rejected.add(from);
}
