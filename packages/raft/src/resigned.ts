import type { Instant, NodeId } from '@moldau/core';
import type { EndQuorumEpochRequest } from './messages.ts';
import type { QuorumState } from './quorum-state.ts';
import { progressOfVoter } from './replica-progress.ts';
import type { Follower, Leader } from './role.ts';
import { becomeResigned } from './transition.ts';

/** The delay between the elections of consecutive preferred successors. */
const SUCCESSOR_STAGGER_MS = 50;

/** Resigns immediately and sends EndQuorumEpoch, which lists the most up-to-date voters first and `avoided` last. */
export function resign(quorum: QuorumState, role: Leader, now: Instant, avoided: readonly NodeId[] = []): void {
  const { clusterId, nodeId, membership } = quorum.settings;
  const position = (id: NodeId) => progressOfVoter(role, quorum.voters, id)?.logEndOffset ?? -1;
  const penalty = (id: NodeId) => (avoided.includes(id) ? 1 : 0);
  const preferredSuccessors = quorum.otherVoters.sort((a, b) => penalty(a) - penalty(b) || position(b) - position(a));
  const held = new Map([...role.waiting].filter(([, { request }]) => avoided.includes(request.replicaId)));
  for (const key of held.keys()) role.waiting.delete(key);
  becomeResigned(quorum, now, held);
  for (const voter of preferredSuccessors) {
    const { epoch } = quorum;
    const leader = { leaderId: nodeId, ...(membership && { leaderAddress: membership.address }) };
    quorum.send(voter, { type: 'endQuorumEpoch', clusterId, epoch, ...leader, preferredSuccessors });
  }
}

/** The leader has resigned, so the follower starts an election without waiting for the fetch timeout. */
export function leaderResigned(
  quorum: QuorumState,
  role: Follower,
  request: EndQuorumEpochRequest,
  now: Instant,
): void {
  const index = request.preferredSuccessors.indexOf(quorum.settings.nodeId);
  const rank = index < 0 ? request.preferredSuccessors.length : index;
  role.hasFetched = false;
  role.expiresAt = Math.min(role.expiresAt, now + rank * SUCCESSOR_STAGGER_MS) as Instant;
}
