import { expect, test } from 'vitest';
import { nodeConfigurations } from './node-configurations.ts';
import { startCluster } from './start-cluster.ts';

test('a record is acknowledged right after the start', async () => {
  await using cluster = await startCluster();
  const client = await cluster.client();
  expect((await client.admin.createTopic({ name: 'orders' })).error).toBeUndefined();
  await client.producer().send({ topic: 'orders', key: 'table 4', value: 'tea' });
  const records = await cluster.records('orders');
  expect(records.map(({ key, value, offset }) => [`${key}`, `${value}`, offset])).toEqual([['table 4', 'tea', 0]]);
});

test('acknowledged records survive the crash and restart of any one node', async () => {
  await using cluster = await startCluster();
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 3 });
  const producer = client.producer();
  for (const id of [1, 2, 3]) {
    await cluster.kill(id);
    await Promise.all([0, 1, 2].map((partition) => producer.send({ topic: 'orders', partition, value: `${id}` })));
    await cluster.restart(id);
  }
  const records = await cluster.records('orders');
  expect(records.map(({ partition, value }) => `${partition}: ${value}`)).toEqual(
    [0, 1, 2].flatMap((partition) => [1, 2, 3].map((id) => `${partition}: ${id}`)),
  );
});

test.each([1, 2, 4])('a cluster of %i brokers places replicas on all of them', async (brokers) => {
  await using cluster = await startCluster({ brokers });
  const { admin } = await cluster.client();
  expect((await admin.metadata()).brokers.length).toBe(brokers);
  expect(await admin.createTopic({ name: 'orders' })).toMatchObject({ replicationFactor: Math.min(brokers, 3) });
});

test.each(['moldau', 'kafka'] as const)(
  'createPartitions returns the new size over the protocol of %s',
  async (protocol) => {
    await using cluster = await startCluster({ brokers: 2 });
    const { admin } = await cluster.client({ protocol });
    const { id } = await admin.createTopic({ name: 'orders', partitions: 1 });
    expect(await admin.createPartitions('orders', 3)).toMatchObject({ id, partitions: 3, replicationFactor: 2 });
  },
);

test('the initial rebalance delay is 0 unless it is set', () => {
  const name = 'group.initial.rebalance.delay.ms';
  const delays = [{}, { [name]: 500 }].map((given) => nodeConfigurations(1, [1, 2, 3], '/data', given)[0]![name]);
  expect(delays).toEqual([0, 500]);
});

test('a failed start names its cause', async () => {
  await expect(startCluster({ brokers: 0 })).rejects.toThrow('at least one broker');
  await expect(startCluster({ settings: { 'min.insync.replicaz': 1 } })).rejects.toThrow('min.insync.replicas?');
});

test('records() does not wait for an open transaction', async () => {
  await using cluster = await startCluster({ brokers: 1, settings: { 'transaction.state.log.num.partitions': 1 } });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  await client.producer().send({ topic: 'orders', value: 'tea' });
  await client.producer({ transactionalId: 'checkout' }).transaction(async (tx) => {
    await tx.send({ topic: 'orders', value: 'cake' });
    expect(await cluster.records('orders')).toHaveLength(1);
    expect(await cluster.records('orders', { isolationLevel: 'read_uncommitted' })).toHaveLength(2);
  });
});
