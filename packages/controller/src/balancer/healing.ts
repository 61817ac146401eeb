import { maxOf, NO_LEADER, type NodeId } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import { type Steps, separateRacks } from '@moldau/placement';
import { isRunning, losesRecords } from '../nodes/last-copies.ts';
import type { Conditions } from './conditions.ts';
import type { Plan, PlannedPartition } from './plan.ts';
import type { Wait } from './wait-list.ts';

/**
 * Priority 1: replaces the replicas on decommissioned and lost brokers, for the partitions with the fewest live copies
 * first. Returns the leaderless partitions whose last copies an operator has given up (O2).
 */
export function* replaceLeavingReplicas(plan: Plan): Steps<PlannedPartition[]> {
  const { conditions } = plan;
  const isAffected = (id: number) => !conditions.isUp(id) || conditions.is(id, 'isDecommissioning');
  const byLiveCopies: PlannedPartition[][] = [];
  for (const partition of plan.partitions) {
    yield 1;
    if (!partition.state.replicas.some(isAffected)) continue;
    const copies = partition.state.isr.length;
    byLiveCopies[copies] ??= [];
    byLiveCopies[copies].push(partition);
  }
  const givenUp: PlannedPartition[] = [];
  for (const partitions of byLiveCopies)
    for (const partition of partitions ?? []) {
      const { state } = partition;
      if (isGivenUp(state, conditions) && hasRunningReplica(state, conditions)) givenUp.push(partition);
      heal(plan, partition);
      yield 5 + conditions.brokers.size;
    }
  return givenUp;
}

function heal(plan: Plan, partition: PlannedPartition): void {
  const { conditions, placement, waits } = plan;
  const { state, replicas } = partition;
  const decommissioned = replicas.filter((id) => conditions.is(id, 'isDecommissioning'));
  // A decommission proceeds in every mode, and takes the lost replicas along, or it could not complete (O8).
  const isDecommission = decommissioned.length > 0 || state.moveReason === 'decommission';
  const reason = isDecommission ? 'decommission' : 'lost';
  const leaving = replicas.filter((id) => decommissioned.includes(id) || conditions.isLost(id));
  const hold = isDecommission ? undefined : holdOf(plan);
  if (leaving.length === 0 || hold !== undefined) return awaitAbsent(plan, partition, hold);

  const subject: Pick<Wait, 'reason' | 'brokers'> =
    decommissioned.length > 0 ? { reason, brokers: decommissioned } : { reason: 'lost', brokers: leaving };
  const wait = (cause: Omit<Wait, 'reason'>) => waits.add(partition, { ...subject, ...cause });
  if (state.leader === NO_LEADER) {
    // A partition that is given up gets an empty replica only if it has no running one, which could be elected.
    const isAbandoned = isGivenUp(state, conditions);
    if (!isAbandoned || hasRunningReplica(state, conditions))
      return wait({ cause: 'no-leader', awaited: possibleLeaders(state, conditions), isBlocked: !isAbandoned });
  }
  const added = leaving.filter((id) => state.adding.includes(id as NodeId));
  const kept = plan.mayDrop(state, added) ? [] : added;
  if (kept.length > 0) wait({ cause: 'last-copy', awaited: kept });

  let hasReplaced = false;
  for (const id of leaving.filter((id) => !kept.includes(id))) {
    const to = placement.bestBroker(partition, id);
    if (to === undefined) {
      wait(missingTarget(plan, partition));
      break;
    }
    placement.replace(partition, id, to);
    hasReplaced = true;
  }
  if (hasReplaced) plan.add(partition, reason);
}

/** Why the replicas of lost brokers must stay where they are, if they must. */
function holdOf(plan: Plan): Pick<Wait, 'cause' | 'awaited'> | undefined {
  if (!plan.allows('lost')) return { cause: 'mode' };
  return plan.conditions.isPaused ? { cause: 'paused', awaited: plan.conditions.absent } : undefined;
}

function awaitAbsent(
  { conditions, waits }: Plan,
  partition: PlannedPartition,
  hold: Pick<Wait, 'cause' | 'awaited'> | undefined,
): void {
  const down = partition.replicas.filter((id) => conditions.isLost(id) || conditions.is(id, 'isFenced'));
  if (down.length === 0) return;
  const brokers = down.filter((id) => !conditions.is(id, 'isInMaintenance'));
  if (brokers.length === 0) return waits.add(partition, { reason: 'lost', brokers: down, cause: 'maintenance' });
  if (hold !== undefined) return waits.add(partition, { reason: 'lost', ...hold, brokers: hold.awaited ?? brokers });
  const remainingMs = maxOf(brokers.map((id) => conditions.lostInMs(id)));
  waits.add(partition, { reason: 'lost', brokers, cause: 'absent', remainingMs });
}

/**
 * Whether a partition without a leader may lose records: an operator has accepted the loss of every replica that is down
 * and may hold some. An unfinished copy does not count, and neither does an unregistered broker.
 */
function isGivenUp(state: PartitionRegistration, conditions: Conditions): boolean {
  const isAccepted = (id: NodeId) => conditions.acceptsLoss(id, state);
  if (!losesRecords(state, isAccepted, conditions)) return false;
  return state.replicas.every((id) => {
    const isUnfinished = state.adding.includes(id) && !state.elr.includes(id);
    return isRunning(state, id, conditions) || isAccepted(id) || isUnfinished || !conditions.isRegistered(id);
  });
}

function hasRunningReplica(state: PartitionRegistration, conditions: Conditions): boolean {
  return state.replicas.some((id) => isRunning(state, id, conditions));
}

/** The brokers whose return would give the partition a leader, or else that may hold records. */
export function possibleLeaders(state: PartitionRegistration, conditions: Conditions): NodeId[] {
  const { elr, replicas } = state;
  const isAwaited = (id: NodeId) => !isRunning(state, id, conditions) && !conditions.acceptsLoss(id, state);
  return elr.some(isAwaited) ? elr.filter(isAwaited) : replicas.filter(isAwaited);
}

/** Why no broker can take another replica of the partition. */
export function missingTarget(
  { conditions, guards }: Plan,
  { replicas, state }: PlannedPartition,
): Pick<Wait, 'cause' | 'awaited'> {
  const free = [...conditions.brokers.values()].filter(
    ({ id, isLost, isDecommissioning }) => !replicas.includes(id) && !isLost && !isDecommissioning,
  );
  const eligible = free.filter(({ isEligible }) => isEligible).map(({ id }) => id);
  const full = eligible.filter((id) => guards.canHost(id, state));
  if (full.length > 0) return { cause: 'no-space', awaited: full };
  if (eligible.length > 0) return { cause: 'no-store', awaited: eligible };
  return free.length === 0 ? { cause: 'no-broker' } : { cause: 'ineligible', awaited: free.map(({ id }) => id) };
}

/** Priority 2: adds replicas to partitions that have too few, and then separates replicas that share a rack. */
export function* restoreRedundancy(plan: Plan): Steps {
  const { conditions, placement, waits } = plan;
  if (!plan.allows('replication-factor')) return;
  const reason = 'replication-factor';
  for (const partition of plan.partitions) {
    yield 1;
    const wanted = conditions.minReplicas(partition.topic);
    if (partition.replicas.length >= wanted || !plan.isFree(partition)) continue;
    yield 5 + conditions.brokers.size * wanted;
    if (conditions.isPaused) waits.add(partition, { reason, cause: 'paused', awaited: conditions.absent });
    else addReplicas(plan, partition, wanted);
  }
  if (conditions.isPaused || [...conditions.brokers.values()].every(({ rack }) => rack === '')) return;
  for (const partition of plan.partitions) {
    yield 3;
    if (!plan.isMovable(partition) || partition.replicas.every((id) => placement.rackPeers(partition, id) === 0))
      continue;
    yield conditions.brokers.size * partition.replicas.length;
    if (separateRacks(placement, partition)) plan.add(partition, 'rack');
  }
}

function addReplicas(plan: Plan, partition: PlannedPartition, wanted: number): void {
  const { length } = partition.replicas;
  while (partition.replicas.length < wanted) {
    const to = plan.placement.bestBroker(partition);
    if (to === undefined) {
      plan.waits.add(partition, { reason: 'replication-factor', ...missingTarget(plan, partition) });
      break;
    }
    plan.placement.add(partition, to);
  }
  if (partition.replicas.length > length) plan.add(partition, 'replication-factor');
}
