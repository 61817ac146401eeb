import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';

test('sendMany resolves in the order of its records, or rejects with the first error and still sends the others', async () => {
  const { world, brokers, cluster } = startHarness();
  const [zero] = brokers.create('web', 2);
  const producer = cluster.producer();
  const records = [1, 0, 1, 1].map((partition, timestamp) => ({ topic: 'web', partition, value: 'a', timestamp }));
  const sent = await world.settle(producer.sendMany(new Set(records)));
  expect(sent.map(({ partition, offset, timestamp }) => `${partition} ${offset} ${timestamp}`)).toEqual([
    '1 0 0',
    '0 0 1',
    '1 1 2',
    '1 2 3',
  ]);
  expect(await producer.sendMany([])).toEqual([]);
  const some = ['b', 'x'.repeat(2_000_000), 'c'].map((value) => ({ topic: 'web', partition: 0, value }));
  await expect(world.settle(producer.sendMany(some))).rejects.toMatchObject({ error: 'MESSAGE_TOO_LARGE' });
  await world.settle(producer.close());
  expect(zero!.records.map(({ value }) => String(value))).toEqual(['a', 'b', 'c']);
  await expect(producer.sendMany(records)).rejects.toThrow('the producer is closed');
});
