import { startCluster } from 'moldau/testing';

/** Starts three brokers, restarts one with its data, and returns the offset of the first acknowledged record. */
export async function firstOffset() {
  const cluster = await startCluster({ brokers: 3 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders' });
  await cluster.restart(2);
  const { offset } = await client.producer().send({ topic: 'orders', value: 'tea' });
  await cluster.stop();
  return offset;
}
