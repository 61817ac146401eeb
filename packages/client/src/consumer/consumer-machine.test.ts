import { defaultClientConfiguration, Errors, type Instant } from '@moldau/core';
import { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { EMPTY_VIEW } from '../cluster/cluster-view.ts';
import { ConsumerMachine } from './consumer-machine.ts';

test('a partition counts as served while its broker throttles the consumer and leaves out its result', () => {
  const assignment = { topics: ['web'], partitions: [], from: { offset: 0 } };
  const machine = new ConsumerMachine(defaultClientConfiguration(), assignment, { next: () => 0 });
  const topics = new Map([['web', { id: Buffer.alloc(16, 1), partitions: [{ leader: 1, leaderEpoch: 0 }] }]]);
  const view = { ...EMPTY_VIEW, brokers: new Map([[1, 'broker-1:9092']]), topics };
  machine.handle({ type: 'metadata', view }, 0 as Instant);
  const message = messages.client.FetchResponse.create({ correlation: 1, throttle: { waitMs: 10_000 } });
  machine.handle({ type: 'response', connection: 1, message }, 0 as Instant);
  expect([10_000, 12_000].map((now) => machine.unserved(now as Instant).length)).toEqual([0, 1]);
});

test('the offset lookup of an earlier assignment does not move the position', () => {
  const options = { topics: [], partitions: [], shared: ['orders'], from: 'beginning' } as const;
  const machine = new ConsumerMachine(defaultClientConfiguration(), options, { next: () => 0 });
  const [now, orders] = [0 as Instant, { topic: 'orders', partition: 0, topicId: Buffer.alloc(0) }];
  const assign = () => {
    machine.handle({ type: 'unassign', partitions: [orders] }, now);
    machine.handle({ type: 'assign', partitions: [{ ...orders, committedEpoch: -1, checksEpoch: false }] }, now);
    return machine.takeEffects().find((effect) => effect.type === 'locate')!.seek;
  };
  const [earlier, current] = [assign(), assign()];
  machine.handle({ type: 'located', ...orders, seek: current, offset: 3 }, now);
  machine.handle({ type: 'located', ...orders, seek: earlier, offset: 0 }, now);
  expect(machine.assignment.get(orders)!.position).toBe(3);
});

test.each([
  { is: 'reported', isRevoked: false },
  { is: 'ignored after a revocation', isRevoked: true },
])('the error of a fetch is $is', ({ isRevoked }) => {
  const options = { topics: [], partitions: [], shared: ['web'], from: { offset: 0 } } as const;
  const machine = new ConsumerMachine(defaultClientConfiguration(), options, { next: () => 0 });
  const [now, web] = [0 as Instant, { topic: 'web', partition: 0, topicId: Buffer.alloc(16, 1) }];
  const topics = new Map([['web', { id: web.topicId, partitions: [{ leader: 1, leaderEpoch: 0 }] }]]);
  machine.handle({ type: 'metadata', view: { ...EMPTY_VIEW, brokers: new Map([[1, 'broker-1:9092']]), topics } }, now);
  const partitions = [{ ...web, committedEpoch: -1, checksEpoch: false }];
  machine.handle({ type: 'assign', partitions }, now);
  machine.handle({ type: 'give', partitions }, now);
  if (isRevoked) machine.handle({ type: 'unassign', partitions }, now);
  const failed = [{ ...web, error: Errors.TOPIC_AUTHORIZATION_FAILED }] as never;
  const message = messages.client.FetchResponse.create({ correlation: 1, partitions: failed });
  machine.handle({ type: 'response', connection: 1, message }, now);
  expect(machine.takeEffects().some((effect) => 'error' in effect)).toBe(!isRevoked);
});

test('a member does not fetch a recreated topic before its group has assigned the new one', () => {
  const options = { topics: [], partitions: [], shared: ['web'], from: { offset: 0 } } as const;
  const machine = new ConsumerMachine(defaultClientConfiguration(), options, { next: () => 0 });
  const now = 0 as Instant;
  const describe = (id: Buffer) => {
    const topics = new Map([['web', { id, partitions: [{ leader: 1, leaderEpoch: 0 }] }]]);
    machine.handle({ type: 'metadata', view: { ...EMPTY_VIEW, brokers: new Map([[1, 'broker:9092']]), topics } }, now);
  };
  const assign = (topicId: Buffer) => {
    const partitions = [{ topic: 'web', partition: 0, topicId, committedEpoch: -1, checksEpoch: false }];
    machine.handle({ type: 'unassign', partitions }, now);
    machine.handle({ type: 'assign', partitions }, now);
  };
  const fetchedIds = (topicId: Buffer) => {
    const effects = machine.takeEffects();
    for (const effect of effects)
      if (effect.type === 'locate') machine.handle({ ...effect, type: 'located', offset: 0, topicId }, now);
    return [...effects, ...machine.takeEffects()].flatMap((effect) =>
      effect.type === 'send' ? effect.message.partitions.map((each) => each.topicId) : [],
    );
  };
  const [deleted, created] = [Buffer.alloc(16, 1), Buffer.alloc(16, 2)];
  describe(deleted);
  assign(deleted);
  expect(fetchedIds(deleted)).toEqual([deleted]);
  describe(created);
  expect(fetchedIds(created)).toEqual([]);
  assign(created);
  expect(fetchedIds(created)).toEqual([created]);
});
