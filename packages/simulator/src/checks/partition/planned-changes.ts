import { type LeaderEpoch, NO_LEADER, type NodeId } from '@moldau/core';
import { type PartitionRegistration, ResourceType } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import type { ClusterMonitor } from '../cluster-monitor.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';
import { observeAcknowledgments, SUCCESSOR_CHECK } from './successor-has-acknowledged.ts';

/**
 * P29 by its result: if a healthy leader is replaced, its successor has every record that it ever acknowledges, also with
 * acks=1. `mayBeStalled` selects the brokers that the controller may rightly replace at once (L3).
 */
export function checkPlannedChanges(monitor: ClusterMonitor, mayBeStalled: (id: NodeId) => boolean): void {
  /** The state before each planned change, by the partition and its new leader epoch. */
  const planned = new Map<string, PartitionRegistration>();
  monitor.onDelta((delta) => {
    // A scenario test turns handovers off, to show what that loses. No seed does.
    if (monitor.image.configs.of(ResourceType.BROKER, '').get('leader.handover.timeout.ms') === '0') return;
    for (const { before, after } of delta.partitions()) {
      if (!before || !after || after.leader === before.leader || after.leader === NO_LEADER) continue;
      const { leader } = before;
      const broker = monitor.image.brokers.get(leader);
      const hasFailed = after.replicas.includes(leader) && !after.isr.includes(leader);
      if (broker === undefined || broker.fenced || broker.shuttingDown || hasFailed || mayBeStalled(leader)) continue;
      planned.set(`${after.topicId} ${after.partition} ${after.leaderEpoch}`, before);
    }
  });
  monitor.addChecks(undefined, ({ topicId, partition }) => [
    new PlannedChanges((epoch) => planned.get(`${topicId} ${partition} ${epoch}`)),
  ]);
}

class PlannedChanges implements PartitionCheck {
  readonly name = SUCCESSOR_CHECK;
  compared = 0;
  readonly #stateBefore: (epoch: LeaderEpoch) => PartitionRegistration | undefined;
  readonly #observed = new WeakSet<Partition>();
  /** The end of what was acknowledged in each leader epoch. */
  readonly #acknowledged = new Map<LeaderEpoch, number>();
  /** The last planned change, with the log end at which the successor began. */
  #last: { readonly before: PartitionRegistration; readonly successor: NodeId; readonly start: number } | undefined;

  constructor(stateBefore: (epoch: LeaderEpoch) => PartitionRegistration | undefined) {
    this.#stateBefore = stateBefore;
  }

  elected({ node, partition }: Replica, epoch: LeaderEpoch): undefined {
    if (!this.#observed.has(partition))
      observeAcknowledgments(partition, (of, end) =>
        this.#acknowledged.set(of, Math.max(end, this.#acknowledged.get(of) ?? 0)),
      );
    this.#observed.add(partition);
    const before = this.#stateBefore(epoch);
    if (before === undefined) return;
    this.compared++;
    this.#last = { before, successor: node, start: partition.log.endOffset };
  }

  /** The former leader may acknowledge until it learns of the change. */
  leading({ partition }: Replica): string | undefined {
    if (this.#last === undefined) return undefined;
    const { before, successor, start } = this.#last;
    const end = this.#acknowledged.get(before.leaderEpoch) ?? 0;
    if (end <= start) return undefined;
    return `${partition.topicName}-${partition.partition} loses ${end - start} records that the healthy node ${before.leader} has acknowledged, because node ${successor} took over at offset ${start}`;
  }
}
