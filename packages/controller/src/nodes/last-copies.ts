import { NO_LEADER, type NodeId } from '@moldau/core';
import type { NodeGoals, PartitionRegistration } from '@moldau/metadata';

export interface BrokerStates {
  /** Whether the broker is unfenced and not shutting down. */
  isUp(id: NodeId): boolean;
  isRegistered(id: NodeId): boolean;
}

/** An offline replica counts as down, although its broker runs. */
export function isRunning({ offline }: PartitionRegistration, id: NodeId, brokers: BrokerStates): boolean {
  return brokers.isUp(id) && !offline.includes(id);
}

/**
 * Whether a partition has no leader, and may lose records if the replicas that `leaves` selects never return. The
 * preview of a decommission and the balancer both decide with this (O2).
 */
export function losesRecords(
  state: PartitionRegistration,
  leaves: (id: NodeId) => boolean,
  brokers: BrokerStates,
): boolean {
  const { leader, elr, replicas } = state;
  const isGone = (id: NodeId) => leaves(id) && !isRunning(state, id, brokers);
  if (leader !== NO_LEADER || !(elr.length > 0 ? elr : replicas).some(isGone)) return false;
  // An ELR member that runs and does not lead is in doubt.
  return elr.every((id) => isGone(id) || isRunning(state, id, brokers) || !brokers.isRegistered(id));
}

/** Whether an operator has accepted the loss of what only this node has of the partition (O2). */
export function acceptsLoss(goals: NodeGoals | undefined, { topicId, partition }: PartitionRegistration): boolean {
  if (!goals?.decommissioning || !goals.dataLossAccepted) return false;
  return goals.acceptedLosses.get(topicId)?.includes(partition) ?? false;
}

export function acceptedLossesOf(partitions: readonly PartitionRegistration[]): NodeGoals['acceptedLosses'] {
  const byTopic = Map.groupBy(partitions, ({ topicId }) => topicId);
  return new Map(Array.from(byTopic, ([topicId, group]) => [topicId, group.map(({ partition }) => partition)]));
}
