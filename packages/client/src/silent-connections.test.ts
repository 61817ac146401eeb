// A network partition can leave a connection silent long after it has healed, because TCP doubles its retransmission timeout.
// A frozen fake broker simulates that: it never responds to the requests that it received while frozen.
import { expect, test } from 'vitest';
import { startHarness } from './testing/client-harness.ts';
import type { FakePartition } from './testing/fake-partition.ts';

const web = { topic: 'web', partition: 0 };
const OUTAGE_MS = 6000;

test('a producer does not wait on a silent connection when the leadership returns to that broker', async () => {
  const { world, brokers, cluster } = startHarness({ batchSize: 1 });
  const [partition] = brokers.create('web', 1) as [FakePartition];
  const producer = cluster.producer();
  await world.settle(producer.send({ ...web, value: 'first' }));
  brokers.frozen.add(1);
  world.after(OUTAGE_MS, () => brokers.elect(partition, 2));
  const sent = [];
  for (let value = 0; value < 5; value++) {
    sent.push(producer.send({ ...web, value: String(value) }));
    await world.sleep(10); // Sends one request each, up to max.in.flight.requests.per.connection.
  }
  await world.settle(Promise.all(sent));

  brokers.frozen.delete(1);
  brokers.elect(partition, 1);
  const returnedAt = world.now;
  await world.settle(producer.send({ ...web, value: 'last' }));
  expect(world.now - returnedAt).toBeLessThan(1000);
  expect(partition.records.map(({ value }) => String(value))).toEqual(['first', '0', '1', '2', '3', '4', 'last']);
});

test('a producer keeps the connection to a slow leader, and reports what it waits for', async () => {
  const { world, brokers, cluster } = startHarness();
  brokers.create('web', 1);
  const producer = cluster.producer();
  brokers.ackMs = 20_000;
  const sent = producer.send({ ...web, value: 'slow' });
  await world.sleep(10_000);
  expect(producer.pending).toEqual([{ ...web, leader: 1, leaderEpoch: 0, inFlight: 1, error: undefined }]);
  await world.settle(sent);
  expect(producer.metrics.retries).toBe(0);
  expect(producer.pending).toEqual([]);
});

test('a consumer closes a silent connection whose partitions have moved, and stops searching for leaders', async () => {
  const { world, brokers, cluster } = startHarness();
  const [partition] = brokers.create('web', 1) as [FakePartition];
  const consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
  await world.settle(consumer.poll({ timeoutMs: 100 }));
  brokers.frozen.add(1);
  brokers.elect(partition, 2);
  await world.settle(consumer.poll({ timeoutMs: OUTAGE_MS }));
  const { descriptions } = brokers;
  await world.settle(consumer.poll({ timeoutMs: 10_000 }));
  expect(brokers.descriptions).toBe(descriptions);
});
