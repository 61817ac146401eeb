// A leader stalls after it has processed a request. A new leader is elected and receives the retry. Then the old
// leader's response arrives while the retry is in flight. The client must ignore it, whatever it contains.
import { Errors } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { startHarness } from './testing/client-harness.ts';
import type { FakePartition } from './testing/fake-partition.ts';

const web = { topic: 'web', partition: 0 };
const values = (partition: FakePartition) => partition.records.map(({ value }) => String(value));

describe('a producer ignores a late response from a previous leader', () => {
  test.each(Object.entries(Errors))('%s', async (_name, error) => {
    const { world, brokers, cluster } = startHarness({ batchSize: 1 });
    const [partition] = brokers.create('web', 1) as [FakePartition];
    const producer = cluster.producer();
    await world.settle(producer.send({ ...web, value: 'first' }));
    brokers.holdResponses(1);
    if (error !== Errors.NONE) partition.injectedErrors.push(error);
    const outcomes: string[] = [];
    for (const value of ['second', 'third'])
      producer.enqueue({ ...web, value }, (problem, at) =>
        outcomes.push(problem?.error ?? `${value} at ${at!.offset}`),
      );
    await world.until(() => brokers.heldResponses(1) > 0);
    brokers.holdResponses(2);
    brokers.elect(partition, 2);
    await world.until(() => brokers.heldResponses(2) > 0);
    brokers.releaseResponses(1);
    await world.sleep(1000);
    expect(outcomes).toEqual([]);
    brokers.releaseResponses(2);
    await world.settle(producer.flush());
    expect(outcomes).toEqual(['second at 1', 'third at 2']);
    expect(values(partition)).toEqual(['first', 'second', 'third']);
  });
});

test('a consumer ignores a late response with records that the new leader lacks', async () => {
  const { world, brokers, cluster } = startHarness({ batchSize: 1 });
  const [partition] = brokers.create('web', 1) as [FakePartition];
  const producer = cluster.producer();
  for (const value of ['a', 'b']) await world.settle(producer.send({ ...web, value }));
  brokers.holdResponses(1);
  const consumer = cluster.consumer({ topics: ['web'], from: { offset: 0 } });
  await world.until(() => brokers.heldResponses(1) > 0);
  brokers.holdResponses(2);
  partition.truncate(1, 2);
  await world.until(() => brokers.heldResponses(2) > 0);
  brokers.releaseResponses(1);
  expect(await world.settle(consumer.poll({ timeoutMs: 100 }))).toEqual([]);
  brokers.releaseResponses(2);
  expect(String((await world.settle(consumer.poll()))[0]!.value)).toBe('a');
  expect(await world.settle(consumer.poll({ timeoutMs: 2000 }))).toEqual([]);
});
