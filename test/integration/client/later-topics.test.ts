import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';

test('a pattern reads a later topic from its beginning, and an earlier one from its end', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client({ metadataMaxAgeMs: 500 });
  const write = async (topic: string) => {
    await client.admin.createTopic({ name: topic, partitions: 1 });
    await client.producer().send({ topic, value: 'first' });
  };
  await write('orders-eu');
  const consumer = client.consumer({ group: 'billing', pattern: 'orders-.*' });
  // It returns after the consumer's list of topics, and the consumer joins only at its first poll.
  await expect.poll(() => consumer.committed([{ topic: 'orders-eu', partition: 0 }])).toEqual([undefined]);
  await write('orders-us');
  const topics: string[] = [];
  const isCaughtUp = async () => {
    for (const { topic } of await consumer.poll({ timeoutMs: 50 })) topics.push(topic);
    return consumer.assignment.length === 2 && consumer.lag() === 0;
  };
  await expect.poll(isCaughtUp).toBe(true);
  expect(topics).toEqual(['orders-us']);
});
