import { Errors } from '@moldau/core';
import { expect, test } from 'vitest';
import { GroupShardHarness } from './testing/group-shard-harness.ts';
import { TransactionShardHarness } from './testing/transaction-shard-harness.ts';

const RATIO_MAX = 15;
const ROUNDS_MIN = 3;
const ROUNDS_MAX = 20;

/** V8 hashes these by their length alone, and they differ only at the end. */
const longId = (index: number) => String(index).padStart(20_000, 'x');
const JOIN = { sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000, memberId: '', protocolType: 'consumer' };
const protocols = [{ name: 'range', metadata: Buffer.alloc(0) }];
const CONSUMER_JOIN = { memberEpoch: 0, rebalanceTimeoutMs: 1_000, subscribedTopicNames: ['web'], topicPartitions: [] };

function repeat(count: number, request: (index: number) => unknown): void {
  for (let index = 0; index < count; index++) request(index);
}

/** Each workload sends `count` requests, or one request with `count` items, to a new shard. */
const workloads: [name: string, count: number, run: (count: number) => object][] = [
  [
    'rejected heartbeats with long member ids',
    150,
    (count) => {
      const shard = new GroupShardHarness();
      repeat(count, (index) => {
        const request = { groupId: 'absent', memberId: longId(index), memberEpoch: 1 };
        expect(shard.call('consumerGroupHeartbeat', request).errorCode).toBe(Errors.GROUP_ID_NOT_FOUND);
      });
      return shard;
    },
  ],
  [
    'pending member ids',
    800,
    (count) => {
      const shard = new GroupShardHarness();
      repeat(count, () => shard.call('joinGroup', { ...JOIN, groupId: 'billing', protocols }, { version: 5 }));
      return shard;
    },
  ],
  [
    'static members of one classic group',
    500,
    (count) => {
      const shard = new GroupShardHarness({ 'group.initial.rebalance.delay.ms': 3_000 });
      const request = { ...JOIN, groupId: 'billing', protocols };
      repeat(count, (index) => shard.send('joinGroup', { ...request, groupInstanceId: `${index}` }));
      expect(shard.call('describeGroup', { groupId: 'billing' }).members).toHaveLength(count);
      return shard;
    },
  ],
  [
    'members of one consumer group',
    300,
    (count) => {
      const shard = new GroupShardHarness();
      const request = { ...CONSUMER_JOIN, groupId: 'billing' };
      repeat(count, (index) => shard.call('consumerGroupHeartbeat', { ...request, memberId: `${index}` }));
      expect(shard.call('describeConsumerGroup', { groupId: 'billing' }).members).toHaveLength(count);
      return shard;
    },
  ],
  [
    'groups of each kind with long ids, and their failover',
    20,
    (count) => {
      const shard = new GroupShardHarness();
      const topicId = shard.createTopic('web');
      const topics = [{ topicId, partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] }];
      repeat(count, (index) => {
        shard.call('offsetCommit', { groupId: longId(3 * index), memberId: '', topics });
        shard.call('joinGroup', { ...JOIN, groupId: longId(3 * index + 1), protocols }, { version: 3 });
        shard.call('consumerGroupHeartbeat', { ...CONSUMER_JOIN, groupId: longId(3 * index + 2), memberId: 'm' });
      });
      shard.failOver();
      expect(shard.call('listGroups', { statesFilter: [], typesFilter: [] })).toHaveLength(3 * count);
      return shard;
    },
  ],
  [
    'assignments for long member ids in one SyncGroup',
    200,
    (count) => {
      const shard = new GroupShardHarness();
      const joined = shard.call('joinGroup', { ...JOIN, groupId: 'billing', protocols }, { version: 3 });
      const assignments = Array.from({ length: count }, (_, index) => {
        return { memberId: Buffer.from(longId(index)).toString(), assignment: Buffer.alloc(1) };
      });
      const request = { groupId: 'billing', memberId: joined.memberId, generationId: 1, assignments };
      expect(shard.call('syncGroup', request, { version: 3 }).errorCode).toBe(Errors.NONE);
      return shard;
    },
  ],
  [
    'long transactional ids, and their failover',
    60,
    (count) => {
      const shard = new TransactionShardHarness();
      repeat(count, (index) => shard.add(longId(index), shard.init(longId(index))));
      shard.failOver();
      expect(shard.state(longId(count - 1))).toBe('Ongoing');
      return shard;
    },
  ],
  [
    'partitions in one AddPartitionsToTxn',
    200, // V8 maps fresh pages for each Set of over 4,096 entries: a step of 40 %, which is not growth
    (count) => {
      const shard = new TransactionShardHarness();
      const partitions = Array.from({ length: count }, (_, index) => ({ topic: 'web', partitionIds: [index] }));
      const request = { ...shard.init('payments'), transactionalId: 'payments', partitions, version: 1 } as const;
      repeat(120, () => expect(shard.call('addPartitions', request).errorCode).toBe(Errors.NONE));
      return shard;
    },
  ],
];

function cpuMicroseconds(run: () => unknown): number {
  const before = process.threadCpuUsage();
  run();
  const { user, system } = process.threadCpuUsage(before);
  return user + system;
}

// Ten small shards stay alive together, so both sizes give the garbage collector the same work. Compilation and other
// processes only ever add time, so each size counts with its fastest round, and noise is met with more rounds.
test.each(workloads)('ten times the %s cost at most 15 times the CPU', (_, count, run) => {
  const small: number[] = [];
  const large: number[] = [];
  const ratio = () => Math.min(...large) / Math.min(...small);
  while (small.length < ROUNDS_MIN || (small.length < ROUNDS_MAX && ratio() >= RATIO_MAX)) {
    small.push(cpuMicroseconds(() => Array.from({ length: 10 }, () => run(count))) / 10);
    large.push(cpuMicroseconds(() => run(10 * count)));
  }
  expect(ratio()).toBeLessThan(RATIO_MAX);
});
