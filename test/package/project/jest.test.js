const { startCluster } = require('moldau/testing');
const { MoldauError } = require('moldau');

test('a cluster under jest', async () => {
  const cluster = await startCluster({ brokers: 3 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders' });
  await cluster.restart(2);
  const { offset } = await client.producer().send({ topic: 'orders', value: 'tea' });
  expect(offset).toBe(0);
  expect(await cluster.records('orders')).toBeInstanceOf(Array); // the Array of this test's context
  await expect(cluster.records('none')).rejects.toThrow(MoldauError);
  await cluster.stop();
}, 60_000);
