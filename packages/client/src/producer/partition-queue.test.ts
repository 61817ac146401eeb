import { expect, test } from 'vitest';
import type { ProducerOptions } from '../producer.ts';
import { startHarness } from '../testing/client-harness.ts';

/** The sizes of the batches in which a burst to eight partitions of one broker arrives. */
async function batchesOfBurst(options: ProducerOptions): Promise<number[]> {
  const { world, brokers, cluster } = startHarness({ batchSize: 1000 });
  const partitions = brokers.create('web', 8);
  for (const partition of partitions) brokers.elect(partition, 1);
  const producer = cluster.producer(options);
  const records = Array.from({ length: 800 }, (_, i) => ({ topic: 'web', partition: i % 8, value: 'x'.repeat(90) }));
  await world.settle(producer.sendMany(records));
  await world.settle(producer.sendMany(records));
  await world.settle(producer.close());
  expect(partitions.map(({ endOffset }) => endOffset)).toEqual(Array(8).fill(200));
  return partitions.flatMap(({ batches }) => batches.map(({ length }) => length));
}

test('a backlog is sent in few batches, even when it waits for the connection rather than for its partition', async () => {
  const sizes = await batchesOfBurst({});
  expect(sizes.length).toBeLessThanOrEqual(2 * 8 * 3);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(16 * 1000);
});

test('with acks=0 no batch exceeds batch.size, because a rejection for its size would go unnoticed', async () => {
  expect(Math.max(...(await batchesOfBurst({ acks: 0 })))).toBeLessThanOrEqual(1000);
});

test.each([1e18, 1e300])(
  'a rejected record with the timestamp %d does not corrupt the timestamps of others',
  async (time) => {
    const { world, brokers, cluster } = startHarness();
    const [partition] = brokers.create('web', 1);
    partition!.poison = 'bad';
    const producer = cluster.producer();
    const times = [time, 1001, time, 1003, 1005];
    const sent = times.map((timestamp) =>
      producer.send({ topic: 'web', value: timestamp === time ? 'bad' : '', timestamp }),
    );
    await world.settle(Promise.allSettled(sent));
    expect(partition!.records.map(({ timestamp }) => timestamp)).toEqual([1001, 1003, 1005]);
  },
);
