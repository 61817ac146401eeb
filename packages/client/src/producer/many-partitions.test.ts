import { expect, onTestFinished, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';
import { PartitionQueue } from './partition-queue.ts';

test('a producer does not visit every busy partition for each new batch if there are thousands', async () => {
  const { world, brokers, cluster } = startHarness();
  const partitions = brokers.create('web', 4000);
  const producer = cluster.producer();
  await world.settle(producer.send({ topic: 'web', value: '' }));
  let visits = 0;
  const { dueAt } = PartitionQueue.prototype;
  PartitionQueue.prototype.dueAt = function (group) {
    visits++;
    return dueAt.call(this, group);
  };
  onTestFinished(() => {
    PartitionQueue.prototype.dueAt = dueAt;
  });
  await world.settle(
    Promise.all(partitions.map((_, partition) => producer.send({ topic: 'web', partition, value: '' }))),
  );
  expect(visits).toBeLessThan(1_000_000);
});
