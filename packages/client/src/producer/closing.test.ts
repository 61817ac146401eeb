import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';

test.each([
  ['all', 1000],
  [0, 30_000], // Only the end of the stream shows that the broker has read the records.
] as const)('with acks=%s, close waits %i ms for a broker that does not end its stream', async (acks, waitMs) => {
  const { world, brokers, cluster } = startHarness();
  brokers.create('web', 1);
  const producer = cluster.producer({ acks });
  await world.settle(producer.send({ topic: 'web', value: 'tea' }));
  brokers.frozen.add(1);
  const began = world.now;
  await world.settle(producer.close());
  expect(world.now - began).toBeCloseTo(waitMs, -1);
});
