// A copy of a directory has the key of its original. Only one process at a time may act under a key, or the two would
// count as one voter (R37).

import { Errors, type Instant, type NodeId, type Uuid } from '@moldau/core';
import { baseResponse } from '../base-response.ts';
import type { RaftRequest, RaftResponse } from '../messages.ts';
import type { QuorumState } from '../quorum-state.ts';
import { isFetching, progressOfVoter } from '../replica-progress.ts';
import type { Leader } from '../role.ts';
import { hasFailedProbe, probe } from './ping.ts';
import { keyText } from './voter-set.ts';

export interface Sender {
  readonly id: NodeId;
  readonly directoryId?: Uuid | undefined;
  readonly address?: string | undefined;
}

/** The process that sent a request, as far as the request names it. */
export function senderOf(request: RaftRequest): Sender {
  switch (request.type) {
    case 'vote':
      return { id: request.candidateId, directoryId: request.candidateDirectoryId, address: request.candidateAddress };
    case 'fetch':
      return { id: request.replicaId, directoryId: request.replicaDirectoryId, address: request.replicaAddress };
    case 'fetchSnapshot':
      return { id: request.replicaId, directoryId: request.replicaDirectoryId };
    default:
      return { id: request.leaderId, address: request.leaderAddress };
  }
}

/**
 * Whether nothing may be learned from a request, because another process may be running under its sender's key. Only the
 * leader can know that. So a follower with a working leader waits until that leader has recorded a voter's new address.
 */
export function mayBeDuplicate(quorum: QuorumState, request: RaftRequest, now: Instant): boolean {
  const { role, voters, epoch, leader, settings } = quorum;
  const sender = senderOf(request);
  if (!sender.address) return false;
  const voter = voters.get(sender.id);
  const hasVoterKey = sender.directoryId === undefined || voters.has(sender.id, sender.directoryId);
  const recorded = voters.isKeyed && hasVoterKey ? voter?.address : undefined;
  const preferred = voters.isKeyed ? recorded : settings.configuredAddresses?.get(sender.id);
  if (role.name === 'leader') return runsAlready(quorum, role, request, preferred, now);
  if (role.name !== 'follower' || !role.hasFetched) return false;
  if (request.type === 'fetch' && sender.id === leader && hasVoterKey) return true;
  if (request.type === 'beginQuorumEpoch' && voters.ids.length === 1 && sender.id === leader) {
    // A clone of the only voter elects itself, in any epoch and at any address. The original's new epoch ends the fetch.
    const isElsewhere = voters.isKeyed && sender.address !== quorum.addresses.ofLeader;
    if (request.epoch > epoch || isElsewhere) return true;
  }
  const isOwnLeader = 'leaderId' in request && request.leaderId === leader && request.epoch === epoch;
  return !isOwnLeader && recorded !== undefined && recorded !== sender.address;
}

/**
 * Rejects such a request. The leader probes the previous process. A follower is certain only about its own leader, and
 * only once for each response, because a leader that has moved from a silent machine must not halt.
 */
export function rejectDuplicate(quorum: QuorumState, request: RaftRequest, now: Instant): RaftResponse {
  const { role, leader } = quorum;
  const { id, directoryId } = senderOf(request);
  const previous = role.name === 'leader' && directoryId ? role.replicas.get(keyText(id, directoryId)) : undefined;
  if (previous !== undefined) probe(quorum, previous, now);
  let isCertain = role.name === 'leader';
  if (role.name === 'follower' && leader === id) {
    isCertain = !role.hasReportedDuplicate;
    role.hasReportedDuplicate = true;
  }
  return baseResponse(quorum, request, isCertain ? Errors.DUPLICATE_VOTER : Errors.NOT_LEADER_OR_FOLLOWER);
}

/**
 * A process at another address waits until the previous one fails a probe, or has been silent for the fetch timeout. A restart at the same
 * address does not wait, and is displaced again if the previous process turns out to be alive.
 */
function runsAlready(
  quorum: QuorumState,
  role: Leader,
  request: RaftRequest,
  preferred: string | undefined,
  now: Instant,
): boolean {
  const { settings, voters } = quorum;
  const { id, directoryId, address } = senderOf(request);
  if (id === settings.nodeId && (directoryId ?? settings.directoryId) === settings.directoryId)
    return request.type === 'fetch' || address !== quorum.ownAddress;
  const running = directoryId ? role.replicas.get(keyText(id, directoryId)) : progressOfVoter(role, voters, id);
  if (running?.address === undefined || !isFetching(quorum, running, now)) return false;
  if (address !== running.address) return address !== preferred && !hasFailedProbe(running);
  return request.type === 'fetch' && running.hasDuplicate && request.incarnationId !== running.incarnationId;
}
