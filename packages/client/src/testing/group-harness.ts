import { Cluster, type ClusterOptions } from '../cluster.ts';
import type { Consumer, ConsumerOptions } from '../consumer.ts';
import { startHarness } from './client-harness.ts';

/**
 * Starts the harness with a topic `web`, whose partitions hold the values 0, 1, 2 … round-robin. `join` creates a group
 * member with a client of its own.
 */
export async function startGroup(partitions: number, records: number, options: ClusterOptions = {}) {
  const harness = startHarness({ batchSize: 200, ...options });
  harness.brokers.create('web', partitions);
  const producer = harness.cluster.producer({ maxRequestSize: 800 }); // Keeps the batches small.
  const write = async (from: number, to: number) => {
    const values = Array.from({ length: to - from }, (_, index) => String(from + index));
    const sent = values.map((value) => {
      return producer.send({ topic: 'web', partition: Number(value) % partitions, key: `${Number(value) % 7}`, value });
    });
    await harness.world.settle(Promise.all(sent));
  };
  await write(0, records);
  const join = (own: Partial<ConsumerOptions> = {}): Consumer => {
    const client = new Cluster({ bootstrap: harness.brokers.bootstrap, ...options }, harness.world.ports);
    return client.consumer({ group: 'billing', topics: ['web'], from: 'beginning', ...own });
  };
  return { ...harness, write, join, groups: harness.brokers.groups };
}
