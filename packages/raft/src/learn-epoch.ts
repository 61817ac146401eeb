import { type Instant, type LeaderEpoch, NO_LEADER, type NodeId } from '@moldau/core';
import type { QuorumState } from './quorum-state.ts';
import { becomeFollower, becomeUnattached } from './transition.ts';

/**
 * Adopts the epoch and leader that a message carries. A higher epoch always wins: with pre-vote, it exists only because
 * a majority was ready to leave the previous one. `leader` is NO_LEADER if the sender knows none.
 */
export function learnEpoch(quorum: QuorumState, epoch: LeaderEpoch, leader: NodeId, now: Instant): void {
  const { nodeId } = quorum.settings;
  // A message that names this node as leader refers to a run before a restart, or to an epoch that it resigned.
  const known = leader === nodeId ? NO_LEADER : leader;
  if (epoch > quorum.epoch) {
    const vote = { epoch, votedFor: NO_LEADER, leader: known };
    if (known === NO_LEADER) becomeUnattached(quorum, now, undefined, vote);
    else becomeFollower(quorum, known, now, undefined, vote);
  } else if (epoch === quorum.epoch && known !== NO_LEADER && known !== quorum.leader) {
    if (quorum.leader === NO_LEADER) becomeFollower(quorum, known, now);
    else quorum.halt(`metadata quorum epoch ${epoch} has two leaders, ${quorum.leader} and ${known}`);
  }
}
