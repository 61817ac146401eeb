import { expect, test } from 'vitest';
import { Cluster } from '../cluster.ts';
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

test('records that fail without a callback or a listener cause one warning, because flush and close resolve', async () => {
  const { world, brokers } = startHarness();
  const warnings: string[] = [];
  const cluster = new Cluster(
    { bootstrap: brokers.bootstrap },
    { ...world.ports, warn: (text) => warnings.push(text) },
  );
  brokers.create('web', 1)[0]!.poison = 'bad';
  const producer = cluster.producer();
  producer.enqueue({ topic: 'web', value: 'bad' }, () => {});
  await world.settle(producer.flush());
  expect(warnings).toEqual([]);
  for (const value of ['bad', 'good', 'bad']) producer.enqueue({ topic: 'web', value });
  await world.settle(producer.close());
  expect(warnings).toEqual([expect.stringMatching(/^a record for web was not acknowledged.*INVALID_RECORD/)]);
});
