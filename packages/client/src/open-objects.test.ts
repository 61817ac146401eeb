import { expect, test } from 'vitest';
import { Cluster } from './cluster.ts';
import { CONNECTED_PRODUCERS_MAX, WARN_ABOVE } from './open-objects.ts';
import type { ProducerOptions } from './producer.ts';
import { startHarness } from './testing/client-harness.ts';

const RECORD = { topic: 'web', value: 'tea' };

function start() {
  const { world, brokers } = startHarness();
  const [partition] = brokers.create('web', 1);
  const warnings: string[] = [];
  const client = new Cluster({ bootstrap: brokers.bootstrap }, { ...world.ports, warn: (text) => warnings.push(text) });
  const abandonProducers = async (count: number, options: ProducerOptions = {}) => {
    for (let index = 0; index < count; index++) await world.settle(client.producer(options).send(RECORD));
    await world.sleep(10);
  };
  return { world, brokers, client, partition: partition!, warnings, abandonProducers };
}

test.each(['all', 0] as const)('producers with acks=%s that are never closed keep few streams', async (acks) => {
  const { world, partition, warnings, abandonProducers } = start();
  await abandonProducers(2 * WARN_ABOVE, { acks });
  expect(partition.records).toHaveLength(2 * WARN_ABOVE);
  expect(world.openStreams).toBe(CONNECTED_PRODUCERS_MAX);
  expect(warnings).toEqual([expect.stringMatching(/more than 100 producers.*not closed/)]);
});

test('a suspended producer continues its sequence, and the client then flushes it when it closes', async () => {
  const { world, client, partition, abandonProducers } = start();
  const producer = client.producer({ lingerMs: 10_000 });
  await world.settle(producer.send(RECORD));
  await abandonProducers(CONNECTED_PRODUCERS_MAX);
  const sent = producer.send(RECORD);
  await abandonProducers(CONNECTED_PRODUCERS_MAX);
  expect(partition.records).toHaveLength(2 * CONNECTED_PRODUCERS_MAX + 1);
  await world.settle(client.close());
  expect((await sent).offset).toBe(2 * CONNECTED_PRODUCERS_MAX + 1);
  expect(producer.metrics).toMatchObject({ acknowledged: 2, retries: 0 });
});

test('a suspended producer is closed with its client', async () => {
  const { world, client, abandonProducers } = start();
  const producer = client.producer();
  await abandonProducers(CONNECTED_PRODUCERS_MAX);
  await world.settle(client.close());
  await expect(producer.send(RECORD)).rejects.toThrow('the producer is closed');
});

test('a client warns once of many open consumers and of many open queues, and not of closed ones', async () => {
  const { world, client, warnings } = start();
  const open = () => [client.consumer({ topics: ['web'] }), client.queue({ group: 'mail', topics: ['web'] })];
  for (let index = 0; index <= WARN_ABOVE; index++)
    await world.settle(Promise.all([...open(), client.producer()].map((opened) => opened.close())));
  expect(warnings).toEqual([]);
  for (let index = 0; index < WARN_ABOVE + 2; index++) open();
  expect(warnings).toEqual([expect.stringContaining('100 consumers'), expect.stringContaining('100 queues')]);
});
