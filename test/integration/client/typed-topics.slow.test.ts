import { json, topic } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { z } from 'zod';

test('a typed topic stands for its name in the calls of the admin client', async () => {
  await using cluster = await startCluster({ brokers: 1, settings: undefined });
  const { admin } = await cluster.client();
  const orders = topic('orders');
  const first = { topic: orders, partition: 0 };
  const named = [{ topic: 'orders', partition: 0, error: undefined }];
  const resource = { type: 'topic', name: orders } as const;
  await admin.createTopics([orders]);
  await admin.createPartitions(orders, 2);
  await admin.alterConfigs(resource, { set: { 'retention.ms': '77777777' }, remove: undefined });
  const [configs] = await admin.describeConfigs([resource]);
  expect(configs!.entries).toContainEqual(expect.objectContaining({ value: '77777777' }));
  expect((await admin.metadata({ topics: [orders] })).topics).toMatchObject([{ name: 'orders', partitions: [{}, {}] }]);
  expect(await admin.listOffsets([{ ...first, at: 'end' }])).toMatchObject(named);
  expect(await admin.alterGroupOffsets('billing', [{ ...first, offset: 0 }])).toMatchObject(named);
  expect(await admin.deleteGroupOffsets('billing', [first])).toMatchObject(named);
  expect(await admin.openTransactions([first])).toEqual([]);
  expect(await admin.deleteTopics([orders])).toMatchObject([{ name: 'orders', error: undefined }]);
});

test('a typed topic stands for its name in the admin calls that only Moldau serves', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  const { admin } = client;
  const [orders, letters] = [topic('orders'), topic('dlq.mail')];
  const first = { topic: orders, partition: 0 };
  const named = [{ topic: 'orders', partition: 0, error: undefined }];
  await admin.createTopics([orders]);
  expect(await admin.describeReplicas([first])).toMatchObject([{ topic: 'orders' }]);
  expect(await admin.electLeaders({ partitions: [first] })).toMatchObject([{ topic: 'orders' }]);
  expect(await admin.isAllowed({ operation: 'read', resourceType: 'topic', resourceName: orders })).toBe(true);
  await admin.createQueue({ group: 'mail', topics: [orders], deadLetterTopic: letters, lockMs: undefined });
  expect(await admin.describeQueue('mail')).toMatchObject({ deadLetterTopic: 'dlq.mail' });
  expect(await admin.resetQueue('mail', [{ ...first, offset: 0 }])).toMatchObject(named);
  expect(await client.planRedrive(letters, { to: orders })).toMatchObject({ destinations: [] });
  await admin.deleteQueueOffsets('mail', [orders]);
  await admin.alterQuotas(
    { user: 'alice', clientId: undefined },
    { set: { producer_byte_rate: 5000, consumer_byte_rate: undefined } },
  );
  expect(await admin.listQuotas()).toEqual([{ entity: { user: 'alice' }, limits: { producer_byte_rate: 5000 } }]);
});

test('a transactional run carries a large id exactly, and both kinds of tx.send warn of a job option', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const warnings: string[] = [];
  const ignore = () => {};
  const logger = { debug: ignore, info: ignore, error: ignore, warn: (_: object, text: string) => warnings.push(text) };
  const client = await cluster.client({ logger });
  const value = json(z.object({ id: z.coerce.string() }));
  const [orders, bills] = [topic('orders', { value }), topic('bills', { value })];
  await client.admin.createTopics([orders, bills]);
  await client
    .producer({ transactionalId: 'shop' })
    .transaction((tx) =>
      Reflect.apply(tx.send, tx, [{ topic: 'orders', value: '{"id":1861234567890123457}' }, { delay: 5 }]),
    );
  const consumer = client.consumer({ group: 'billing', topics: [orders], from: 'beginning' });
  void consumer.run({
    transactionalId: 'billing-1',
    handle: ({ value }, { tx }) => Reflect.apply(tx.send, tx, [{ topic: bills, value }, { jobId: 5 }]),
  });
  const [bill] = await client.consumer({ topics: [bills], from: 'beginning' }).poll();
  expect(bill!.value).toEqual({ id: '1861234567890123457' });
  expect(warnings.filter((text) => text.includes('ignores')).map((text) => text.split(';')[0])).toEqual([
    "tx.send() ignores the option 'delay'",
    "tx.send() ignores the option 'jobId'",
  ]);
});
