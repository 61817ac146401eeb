import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';

test('a broker that ignores request ids reports a creation whose response was lost as TOPIC_ALREADY_EXISTS', async () => {
  const { world, brokers, cluster } = startHarness();
  const create = brokers.create.bind(brokers);
  brokers.create = (name, partitions) => {
    const made = create(name, partitions);
    brokers.kill(1); // The client contacts broker 1 first.
    return made;
  };
  const creation = cluster.admin.createTopic({ name: 'web', partitions: 2 });
  await expect(world.settle(creation)).rejects.toMatchObject({ error: 'TOPIC_ALREADY_EXISTS' });
});

test('an existing topic is not reported as created when the first broker is down', async () => {
  const { world, brokers, cluster } = startHarness();
  brokers.create('web', 2);
  brokers.kill(1); // The client contacts broker 1 first.
  const creation = cluster.admin.createTopic({ name: 'web', partitions: 2 });
  await expect(world.settle(creation)).rejects.toMatchObject({ error: 'TOPIC_ALREADY_EXISTS' });
});

test('a replication factor that does not fit in the request is rejected at once', async () => {
  const { world, cluster } = startHarness();
  const creation = cluster.admin.createTopic({ name: 'web', replicationFactor: 65_537 });
  await expect(world.settle(creation)).rejects.toMatchObject({ error: 'INVALID_REPLICATION_FACTOR' });
});

test('a creation with an unknown outcome is retried', async () => {
  const { world, brokers, cluster } = startHarness();
  brokers.timesOut = true; // The controller fails while it handles the request.
  const creation = cluster.admin.createTopic({ name: 'web', partitions: 2 });
  await expect(world.settle(creation)).rejects.toMatchObject({ error: 'TOPIC_ALREADY_EXISTS' });
});
