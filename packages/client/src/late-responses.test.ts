// Story: a leader stands still after it has done its work. Another one is elected and asked for the same. Then the former
// wakes up, and its answer arrives while the next one is still at work. Whatever that answer says, it counts for nothing.
import { Errors } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { startHarness } from './testing/client-harness.ts';
import type { FakePartition } from './testing/fake-partition.ts';

const web = { topic: 'web', partition: 0 };
const values = (partition: FakePartition) => partition.records.map(({ value }) => String(value));

describe('a late answer of a former leader changes nothing for a producer', () => {
  test.each(Object.entries(Errors))('%s', async (_name, error) => {
    const { world, brokers, cluster } = startHarness({ batchSize: 1 });
    const [partition] = brokers.create('web', 1) as [FakePartition];
    const producer = cluster.producer();
    await world.settle(producer.send({ ...web, value: 'first' }));
    brokers.hold(1);
    if (error !== Errors.NONE) partition.refusals.push(error);
    const outcomes: string[] = [];
    for (const value of ['second', 'third'])
      producer.enqueue({ ...web, value }, (problem, at) =>
        outcomes.push(problem?.error ?? `${value} at ${at!.offset}`),
      );
    await world.until(() => brokers.held(1) > 0);
    brokers.hold(2);
    brokers.elect(partition, 2);
    await world.until(() => brokers.held(2) > 0);
    brokers.letGo(1);
    await world.sleep(1000);
    expect(outcomes).toEqual([]);
    brokers.letGo(2);
    await world.settle(producer.flush());
    expect(outcomes).toEqual(['second at 1', 'third at 2']);
    expect(values(partition)).toEqual(['first', 'second', 'third']);
  });
});

test('a consumer takes no records from a late answer that the next leader has no more', async () => {
  const { world, brokers, cluster } = startHarness({ batchSize: 1 });
  const [partition] = brokers.create('web', 1) as [FakePartition];
  const producer = cluster.producer();
  for (const value of ['a', 'b']) await world.settle(producer.send({ ...web, value }));
  brokers.hold(1);
  const consumer = cluster.consumer({ topics: ['web'], from: { offset: 0 } });
  await world.until(() => brokers.held(1) > 0);
  brokers.hold(2);
  partition.cut(1, 2);
  await world.until(() => brokers.held(2) > 0);
  brokers.letGo(1);
  expect(await world.settle(consumer.poll({ timeoutMs: 100 }))).toEqual([]);
  brokers.letGo(2);
  expect(String((await world.settle(consumer.poll()))[0]!.value)).toBe('a');
  expect(await world.settle(consumer.poll({ timeoutMs: 2000 }))).toEqual([]);
});
