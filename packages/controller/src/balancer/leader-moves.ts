import { type Instant, NO_LEADER, type NodeId } from '@moldau/core';
import type { Steps } from '@moldau/placement';
import { isReassigning } from '../partitions/reassignment.ts';
import type { BrokerHistory } from './broker-history.ts';
import type { Plan, PlannedPartition } from './plan.ts';

export interface Handover {
  readonly partition: PlannedPartition;
  readonly to: NodeId;
}

/** Moves leaderships away from brokers that are about to stop, and back to the preferred replicas. */
export class LeaderMoves {
  readonly #history: BrokerHistory;
  /** When a round first found that the preferred replica is in sync and does not lead, by partition and replica. */
  #inSyncSince = new Map<string, Instant>();

  constructor(history: BrokerHistory) {
    this.#history = history;
  }

  *plan(plan: Plan, now: Instant): Steps<Handover[]> {
    const { conditions } = plan;
    const avoids = (id: NodeId) => conditions.is(id, 'isInMaintenance') || conditions.is(id, 'isDecommissioning');
    const returnsLeaders = conditions.settings.returnsLeaders && conditions.settings.mode !== 'off';
    const handovers: Handover[] = [];
    const inSyncSince = new Map<string, Instant>();
    for (const partition of plan.partitions) {
      yield 1;
      const { topicId, leader, replicas, isr, removing } = partition.state;
      if (leader === NO_LEADER) continue;
      if (avoids(leader)) {
        const others = replicas.filter((id) => isr.includes(id) && !avoids(id) && !this.#history.isStalled(id, now));
        const to = others.find((id) => !removing.includes(id)) ?? others[0];
        if (to !== undefined) handovers.push({ partition, to });
        yield 2;
        continue;
      }
      const to = replicas[0]!;
      if (!returnsLeaders || leader === to || !isr.includes(to) || avoids(to) || isReassigning(partition.state))
        continue;
      const key = `${topicId}/${partition.partition}/${to}`;
      inSyncSince.set(key, this.#inSyncSince.get(key) ?? now);
      const remainingMs = this.#history.mayLeadAt(to, inSyncSince.get(key)!) - now;
      if (remainingMs <= 0) handovers.push({ partition, to });
      else plan.waits.add(partition, { reason: 'leader-return', brokers: [to], cause: 'delay', remainingMs });
      yield 5;
    }
    this.#inSyncSince = inSyncSince;
    return handovers;
  }
}
