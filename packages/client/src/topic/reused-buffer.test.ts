import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';
import { topic } from './topic.ts';

test('a codec may reuse one buffer for all keys and values', async () => {
  const { world, brokers, cluster } = startHarness();
  brokers.create('digits', 1);
  const buffer = new Uint8Array(1);
  const digit = { encode: (value: number) => buffer.fill(value), decode: (bytes: Uint8Array) => bytes[0]! };
  const digits = topic('digits', { key: digit, value: digit });
  await world.settle(cluster.producer().sendMany([1, 2, 3].map((key) => ({ topic: digits, key, value: key + 5 }))));
  const records = await world.settle(cluster.consumer({ topics: [digits], from: 'beginning' }).poll());
  expect(records.map(({ key, value }) => `${key}=${value}`)).toEqual(['1=6', '2=7', '3=8']);
});
