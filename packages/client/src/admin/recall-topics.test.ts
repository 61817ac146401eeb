import { uuidFromBytes } from '@moldau/core';
import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';

test('a creation whose answer got lost tells of the topic what the answer said', async () => {
  const { world, brokers, cluster } = startHarness();
  const create = brokers.create.bind(brokers);
  brokers.create = (name, partitions) => {
    const made = create(name, partitions);
    brokers.kill(1); // whom the client asks first
    return made;
  };
  const made = await world.settle(cluster.admin.createTopic({ name: 'web', partitions: 2 }));
  expect(made).toMatchObject({ id: uuidFromBytes(brokers.topics.get('web')!.id), partitions: 2, error: undefined });
  const another = cluster.admin.createTopic({ name: 'web', partitions: 2 });
  await expect(world.settle(another)).rejects.toMatchObject({ error: 'TOPIC_ALREADY_EXISTS' });
});

test('a topic that exists already is not taken for ours when the broker asked first was down', async () => {
  const { world, brokers, cluster } = startHarness();
  brokers.create('web', 2);
  brokers.kill(1); // whom the client asks first
  const creation = cluster.admin.createTopic({ name: 'web', partitions: 2 });
  await expect(world.settle(creation)).rejects.toMatchObject({ error: 'TOPIC_ALREADY_EXISTS' });
});

test('a number of replicas that no request can carry is refused at once', async () => {
  const { world, cluster } = startHarness();
  const creation = cluster.admin.createTopic({ name: 'web', replicationFactor: 65_537 });
  await expect(world.settle(creation)).rejects.toMatchObject({ error: 'INVALID_REPLICATION_FACTOR' });
});

test('a creation of which a broker knows nothing is asked about again', async () => {
  const { world, brokers, cluster } = startHarness();
  brokers.timesOut = true; // its controller died over it
  const made = await world.settle(cluster.admin.createTopic({ name: 'web', partitions: 2 }));
  expect(made).toMatchObject({ id: uuidFromBytes(brokers.topics.get('web')!.id), partitions: 2, error: undefined });
});
