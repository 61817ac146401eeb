import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';

const RECORDS = 20_000;
const PARTITIONS = 6;

test('when a leader dies under load, every record is written once and in order', async () => {
  await using cluster = await startCluster({ brokers: 3 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'web', partitions: PARTITIONS, replicationFactor: 3 });
  const producer = client.producer();
  const send = (from: number, to: number) => {
    for (let number = from; number < to; number++)
      producer.enqueue({ topic: 'web', partition: number % PARTITIONS, value: String(number) });
  };
  send(0, RECORDS / 2);
  while (producer.metrics.acknowledged < RECORDS / 4) await new Promise(setImmediate);
  const { topics } = await client.admin.metadata({ topics: ['web'] });
  send(RECORDS / 2, RECORDS);
  const death = cluster.kill(topics[0]!.partitions[0]!.leader);
  await producer.flush();
  await death;
  expect(producer.metrics).toMatchObject({ acknowledged: RECORDS, failed: 0 });
  const byPartition = Map.groupBy(await cluster.records('web'), ({ partition }) => partition);
  for (let partition = 0; partition < PARTITIONS; partition++) {
    const expected = Array.from({ length: RECORDS }, (_, number) => number).filter((n) => n % PARTITIONS === partition);
    expect(byPartition.get(partition)?.map(({ value }) => Number(value))).toEqual(expected);
  }
});
