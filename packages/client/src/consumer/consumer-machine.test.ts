import { defaultClientConfiguration, type Instant } from '@moldau/core';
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
