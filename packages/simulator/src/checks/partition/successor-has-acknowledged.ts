import { Errors, type LeaderEpoch } from '@moldau/core';
import type { AppendWaiter, Partition } from '@moldau/replication';
import type { PartitionCheck, Replica, Replicas } from './partition-check.ts';

export const SUCCESSOR_CHECK = 'P29 a successor has everything acknowledged';

/**
 * P29: while a handover is proposed, its election may commit at any moment. So the successor has every record that the
 * leader has acknowledged, also with acks=1.
 */
export class SuccessorHasAcknowledged implements PartitionCheck {
  readonly name = SUCCESSOR_CHECK;
  compared = 0;
  /** The end of what each replica has acknowledged, and the leader epoch in which it did. */
  readonly #acknowledged = new WeakMap<Partition, { epoch: LeaderEpoch; end: number }>();

  elected({ partition }: Replica, epoch: LeaderEpoch): undefined {
    if (!this.#acknowledged.has(partition))
      observeAcknowledgments(partition, (_, end) => {
        const acknowledged = this.#acknowledged.get(partition)!;
        if (acknowledged.epoch === partition.leaderEpoch) acknowledged.end = Math.max(acknowledged.end, end);
      });
    this.#acknowledged.set(partition, { epoch, end: 0 });
  }

  leading({ node, partition }: Replica, replicas: Replicas): string | undefined {
    const { role } = partition;
    if (role.kind !== 'leader' || role.isr.kind !== 'pending-handover') return undefined;
    const { brokerId, brokerEpoch } = role.isr.successor;
    const successor = replicas.get(brokerId);
    // The controller rejects a stale broker epoch, and a successor in a later leader epoch may have truncated its log.
    if (successor?.running.node.broker?.replicas.brokerEpoch !== brokerEpoch) return undefined;
    if (successor.partition.leaderEpoch !== role.leaderEpoch) return undefined;
    this.compared++;
    const { end } = this.#acknowledged.get(partition)!;
    const { endOffset } = successor.partition.log;
    if (endOffset >= end) return undefined;
    return `node ${node} proposes node ${brokerId} as the leader of ${partition.topicName}-${partition.partition}, which has records up to ${endOffset} of ${end} acknowledged`;
  }
}

/** Passes the end offset of each append that the replica acknowledges from now on to `acknowledged`. */
export function observeAcknowledgments(
  partition: Partition,
  acknowledged: (epoch: LeaderEpoch, end: number) => void,
): void {
  const append = partition.append.bind(partition);
  partition.append = (batches, acks, wall, waiter, ...rest) => {
    const epoch = partition.leaderEpoch;
    // A duplicate can be acknowledged before `append` returns. Its original has been counted or is committed.
    let end = 0;
    const observer: AppendWaiter | undefined = waiter && {
      get isCompleted() {
        return waiter.isCompleted;
      },
      settled: (slot, error, reason) => {
        if (error === Errors.NONE) acknowledged(epoch, end);
        waiter.settled(slot, error, reason);
      },
    };
    const result = append(batches, acks, wall, observer, ...rest);
    end = result.nextOffset;
    return result;
  };
}
