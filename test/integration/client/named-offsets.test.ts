import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';

test('a transaction commits named offsets only for the owner of their partitions', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopics(['orders', 'reminders'].map((name) => ({ name, partitions: 1 })));
  const orders = { topic: 'orders', partition: 0 };
  const consumer = client.consumer({ group: 'timers', topics: ['orders'], from: 'beginning', enableAutoCommit: false });
  const producer = client.producer({ transactionalId: 'timers' });
  const remind = (value: string, offset = 0) =>
    producer.transaction((tx) => {
      tx.send({ topic: 'reminders', value });
      tx.commit(consumer.atOffsets([{ ...orders, offset }]));
    });
  await expect(remind('not assigned')).rejects.toMatchObject({ error: 'UNKNOWN_MEMBER_ID' });

  await client.producer({ transactionalId: 'open' }).transaction(async (tx) => {
    await tx.send({ topic: 'orders', value: 'hidden' });
    await expect.poll(() => consumer.poll({ timeoutMs: 10 }).then(() => consumer.highWatermark(orders))).toBe(1);
    expect(consumer.lag(orders)).toBe(0);
  });

  await expect(remind('invalid', -1)).rejects.toThrow('offset -1 of orders-0 is not valid');
  await remind('owner');
  expect(await consumer.committed([orders])).toEqual([0]);
  await expect.poll(async () => (await cluster.records('reminders')).map(({ value }) => `${value}`)).toEqual(['owner']);
});
