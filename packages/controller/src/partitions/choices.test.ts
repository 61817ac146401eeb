// Wherever the controller picks a first, a largest or a next one, the candidates come in each order: a choice that just takes
// the last one, or the first, would pass where the best always stands in the same place.
import type { BrokerEpoch, Instant, LeaderEpoch, NodeId, Offset, PartitionEpoch, TopicId } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { BrokerSessions } from '../brokers/broker-sessions.ts';
import { NO_OUTCOME } from '../decision.ts';
import { PeriodicWork, Repeated } from '../runtime/periodic-work.ts';
import { DrivenController, ids } from '../testing/driven-controller.ts';
import { LeaderlessPartitions } from './leaderless-partitions.ts';
import { partitionChange } from './partition-change.ts';

function orders<Item>(items: readonly Item[]): Item[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, at) => orders(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));
}

const at = (ms: number) => ms as Instant;
const orphan: PartitionRegistration = {
  topicId: 'web' as TopicId,
  partition: 0,
  replicas: ids(1, 2, 3),
  isr: [],
  elr: [],
  lastKnownElr: [],
  inDoubt: [],
  leader: -1 as NodeId,
  leaderRecoveryState: 'recovered',
  leaderEpoch: 1 as LeaderEpoch,
  partitionEpoch: 1 as PartitionEpoch,
  adding: [],
  removing: [],
};

describe.each(orders(ids(1, 2, 3)))('with the replicas %i, %i and %i', (...replicas) => {
  const rules = { minIsr: 2, available: (id: NodeId) => id !== replicas[0] };
  const led = { ...orphan, replicas, leader: replicas[0]! };

  test('the next leader is the next replica, however the ISR was written', () => {
    for (const isr of orders(replicas))
      expect(partitionChange({ ...led, isr }, {}, rules)).toMatchObject({ leader: replicas[1] });
  });

  test('so it is when only eligible replicas are left', () => {
    for (const elr of orders(replicas))
      expect(partitionChange({ ...orphan, replicas, elr }, {}, rules)).toMatchObject({ leader: replicas[1] });
  });

  test('a leader whose disk hangs is relieved by the first of the others', () => {
    for (const of of replicas) {
      const relief = { election: { kind: 'relief', of } } as const;
      const all = { minIsr: 2, available: () => true };
      for (const isr of orders(replicas))
        expect(partitionChange({ ...led, isr, leader: of }, relief, all)).toMatchObject({
          leader: replicas.find((id) => id !== of),
        });
    }
  });

  test('an unclean leader is one with a seat, else one that has not lost its seat', () => {
    const unclean = { election: { kind: 'unclean' } } as const;
    const all = { minIsr: 3, available: () => true };
    for (const [seat, lost, never] of orders(replicas) as [NodeId, NodeId, NodeId][]) {
      const doubtful = { ...orphan, replicas, elr: [seat], inDoubt: [seat], lastKnownElr: [lost] };
      expect(partitionChange(doubtful, unclean, all)).toMatchObject({ leader: seat });
      const others = { ...all, available: (id: NodeId) => id !== seat };
      expect(partitionChange(doubtful, unclean, others)).toMatchObject({ leader: never });
    }
  });
});

test('of three logs the longest leads, whoever has it and whoever tells first', () => {
  const ends = [
    { lastEpoch: 5, flushedOffset: 900 },
    { lastEpoch: 5, flushedOffset: 100 },
    { lastEpoch: 4, flushedOffset: 9_000 },
  ];
  for (const holders of orders([1, 2, 3]))
    for (const told of orders([1, 2, 3])) {
      const cluster = new DrivenController({ 'min.insync.replicas': 3 });
      cluster.startAll(1, 2, 3);
      const assignments = [{ partitionIndex: 0, brokerIds: [1, 2, 3] }];
      cluster.create('web', { numPartitions: -1, replicationFactor: -1, assignments });
      for (const id of [1, 2, 3]) cluster.kill(id);
      cluster.startAll(1, 2, 3);
      for (const id of told) {
        const { lastEpoch, flushedOffset } = ends[holders.indexOf(id)]!;
        cluster.tell(id, lastEpoch, flushedOffset);
      }
      expect([holders, told, cluster.partition().leader]).toEqual([holders, told, holders[0]]);
    }
});

describe('the next deadline is the earliest', () => {
  test('of brokers', () => {
    for (const order of orders([1, 2, 3])) {
      const sessions = new BrokerSessions(3_000);
      for (const id of order) sessions.beat(id as NodeId, 1 as BrokerEpoch, id, 0 as Offset, at(id * 100));
      expect(sessions.nextDeadline()).toBe(3_100);
      expect([sessions.takeExpired(at(3_200)), sessions.takeExpired(at(3_200))].sort()).toEqual([1, 2]);
      expect(sessions.takeExpired(at(3_200))).toBeUndefined();
    }
  });

  test('of partitions whose seat holders are waited for', () => {
    for (const order of orders([1, 2, 3])) {
      const leaderless = new LeaderlessPartitions(1_000);
      for (const partition of order) {
        const after = { ...orphan, partition, elr: ids(1), inDoubt: ids(1) };
        leaderless.observe({ before: undefined, after }, 0 as Offset, at(partition * 100));
      }
      expect(leaderless.nextDeadline()).toBe(1_100);
      expect(leaderless.takeExpired(at(1_200)).map(({ partition }) => partition)).toEqual(
        order.filter((partition) => partition < 3),
      );
      expect(leaderless.nextDeadline()).toBe(1_300);
    }
  });

  test('of chores, and the first that is due is done', () => {
    for (const order of orders([100, 200, 300])) {
      const done: number[] = [];
      const work = new PeriodicWork(
        order.map((due) => {
          return new Repeated(at(due), 10_000, () => {
            done.push(due);
            return NO_OUTCOME;
          });
        }),
      );
      expect(work.nextDeadline()).toBe(100);
      while (work.run(at(200)) !== undefined);
      expect([done, work.nextDeadline()]).toEqual([order.filter((due) => due <= 200), 300]);
    }
  });
});
