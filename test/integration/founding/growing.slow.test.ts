import { startCluster } from '@moldau/testing';
import { expect, test, vi } from 'vitest';
import { AnyBroker } from '../../../packages/client/src/cluster/any-broker.ts';
import { until, within } from '../../kit/until.ts';

test('the records and offsets of a lone node outlast it once the cluster has grown', async () => {
  const settings = { 'balancer.min.replication.factor': 3 };
  await using cluster = await startCluster({ brokers: 1, settings });
  using knownBrokers = vi.spyOn(AnyBroker.prototype, 'setLiveBrokers');
  const client = await cluster.client(); // it knows only the first node
  await client.admin.createTopic({ name: 'web', partitions: 1 });
  const producer = client.producer();
  const consumer = client.consumer({ topics: ['web'], group: 'readers', from: 'beginning' });
  const records = consumer[Symbol.asyncIterator]();
  const next = async () => String((await records.next()).value?.value);
  await producer.send({ topic: 'web', value: 'before' });
  expect(await next()).toBe('before');

  for (const id of [2, 3]) expect(await cluster.addNode()).toBe(id);
  const { admin } = await cluster.client();
  // The leader lists a voter as soon as it has appended the record, which the other nodes may not have yet.
  await until('three nodes vote', async () => (await admin.describeQuorum()).voters.length === 3);
  const appended = Math.max(...(await admin.describeQuorum()).voters.map(({ logEndOffset }) => logEndOffset));
  await until('all three know it', async () =>
    (await admin.describeQuorum()).voters.every(({ logEndOffset }) => logEndOffset >= appended),
  );
  await until('all partitions have three replicas in sync', async () => {
    const { topics } = await admin.metadata({ internal: true });
    return topics.every(({ partitions }) => partitions.every(({ isr }) => isr.length === 3));
  });
  // The client learns of new brokers from a fetch response, and the cluster can grow while a single fetch waits.
  await until('the first client knows all three', () => knownBrokers.mock.lastCall?.[0].length === 3);
  await cluster.kill(1);
  await within('the send after the kill', producer.send({ topic: 'web', value: 'after' }));
  expect(await within('the read after the kill', next())).toBe('after');
});
