import { type Instant, NO_LEADER, type NodeId } from '@moldau/core';
import type { Steps } from '@moldau/placement';
import type { Action } from './actions.ts';
import { missingTarget } from './healing.ts';
import type { Plan, PlannedPartition } from './plan.ts';
import type { Wait } from './wait-list.ts';

/**
 * Priority 1 for replicas whose log directory has been offline for `balancer.node.lost.ms`. The broker creates such a
 * replica again in another directory. If it may not, because the replica is in the ELR (O12), or the broker is cordoned
 * or full, the replica moves to another broker.
 */
export class OfflineHealing {
  /** When a round first found the replica offline, by partition and broker. */
  #offlineSince = new Map<string, Instant>();

  *plan(plan: Plan, now: Instant): Steps<Action[]> {
    const actions: Action[] = [];
    const offlineSince = new Map<string, Instant>();
    for (const partition of plan.withOfflineReplicas) {
      const { topicId, offline } = partition.state;
      yield 5 + plan.conditions.brokers.size;
      for (const id of offline) {
        const key = `${topicId}/${partition.partition}/${id}`;
        offlineSince.set(key, this.#offlineSince.get(key) ?? now);
        // The replicas of a broker that is down or leaving are healed with all its others.
        if (!plan.conditions.isUp(id) || !partition.replicas.includes(id)) continue;
        const remainingMs = offlineSince.get(key)! + plan.conditions.settings.lostMs - now;
        const result = heal(plan, partition, id, remainingMs);
        if (result === 'in-place') actions.push({ kind: 'recreate', partition, on: id });
        else if (result !== 'moved') plan.waits.add(partition, { reason: 'offline', brokers: [id], ...result });
      }
    }
    this.#offlineSince = offlineSince;
    return actions;
  }
}

function heal(
  plan: Plan,
  partition: PlannedPartition,
  id: NodeId,
  remainingMs: number,
): 'in-place' | 'moved' | Omit<Wait, 'reason'> {
  const { conditions, placement } = plan;
  const { state, bytes = 0 } = partition;
  if (state.leader === NO_LEADER) return { cause: 'no-leader' };
  if (!plan.allows('lost')) return { cause: 'mode' };
  if (remainingMs > 0) return { cause: 'absent', remainingMs };
  if (conditions.isPaused) return { cause: 'paused', awaited: conditions.absent };
  // The plan already counts the missing bytes of the replica against the broker's free space.
  const hasSpace = bytes === 0 || ((placement.freeBytes.get(id) ?? 0) >= 0 && placement.fitsOneDisk(id, bytes));
  if (!state.elr.includes(id) && conditions.is(id, 'isEligible') && hasSpace)
    return plan.guards.holdOf(state, [id]) ?? startInPlace(plan, id, bytes);
  if (state.adding.includes(id) && !plan.mayDrop(state, [id])) return { cause: 'last-copy', awaited: [id] };
  const to = placement.bestBroker(partition, id);
  if (to === undefined) return missingTarget(plan, partition);
  placement.replace(partition, id, to);
  if (partition.reason === 'none' || !plan.planned.includes(partition))
    plan.add(partition, partition.reason === 'decommission' ? 'decommission' : 'lost');
  return 'moved';
}

function startInPlace({ guards }: Plan, id: NodeId, bytes: number): 'in-place' | Pick<Wait, 'cause'> {
  if (!guards.hasSpaceNow(id, bytes)) return { cause: 'slot' };
  guards.expectBytes(id, bytes);
  return 'in-place';
}
