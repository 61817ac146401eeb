import { expect, test } from 'vitest';
import type { Consumer } from '../consumer.ts';
import type { FakeWorld } from '../testing/fake-world.ts';
import { startGroup } from '../testing/group-harness.ts';

/** Polls until nothing arrives, and returns the partitions that had records. */
async function delivering(world: FakeWorld, consumer: Consumer): Promise<number[]> {
  const partitions = new Set<number>();
  for (;;) {
    const records = await world.settle(consumer.poll({ timeoutMs: 5000 }));
    if (records.length === 0) return [...partitions].sort();
    for (const { partition } of records) partitions.add(partition);
  }
}

test.each([
  { selection: { topic: 'web' }, others: [] },
  { selection: { topic: 'web', partitions: [0, 2] }, others: [1] },
  { selection: { topic: 'web', partitions: [] }, others: [0, 1, 2] },
  { selection: { topic: 'web', partition: 1 }, others: [0, 2] },
])('pause([$selection]) holds, also before the assignment', async ({ selection, others }) => {
  const { world, join, write } = await startGroup(3, 3);
  const consumer = join();
  consumer.pause([selection]);
  expect(await delivering(world, consumer)).toEqual(others);
  consumer.resume([selection]);
  expect(await delivering(world, consumer)).toEqual([0, 1, 2].filter((each) => !others.includes(each as never)));
  consumer.pause([selection]);
  await write(3, 6);
  expect(await delivering(world, consumer)).toEqual(others);
});

test('the latest call decides, whether it names all topics, a topic or a partition', async () => {
  const { world, join } = await startGroup(3, 3);
  const consumer = join();
  consumer.pause();
  consumer.resume([{ topic: 'web', partition: 0 }]);
  expect(await delivering(world, consumer)).toEqual([0]);
  consumer.pause([{ topic: 'web', partition: 1 }]);
  consumer.resume([{ topic: 'web' }]);
  consumer.pause([{ topic: 'web', partition: 2 }]);
  expect(await delivering(world, consumer)).toEqual([1]);
});

test('a partition that has moved to another member is not paused when it returns', async () => {
  const { world, join, write } = await startGroup(2, 0);
  const [first, second] = [join(), join()];
  await delivering(world, first);
  first.pause(first.assignment);
  await delivering(world, second);
  expect(first.assignment).toHaveLength(1);
  first.resume(first.assignment);
  await world.settle(second.close());
  await write(0, 2);
  expect(await delivering(world, first)).toEqual([0, 1]);
});

test('a partition that was paused during its revocation is not paused when it returns', async () => {
  const { world, join, write } = await startGroup(2, 0);
  const first: Consumer = join({ onRevoked: () => first.pause(first.assignment) });
  const second = join();
  await delivering(world, first);
  await delivering(world, second);
  first.resume(first.assignment);
  await world.settle(second.close());
  await write(0, 2);
  expect(await delivering(world, first)).toEqual([0, 1]);
});

test('a named partition stays paused when its topic is created again', async () => {
  const { world, brokers, join, write } = await startGroup(2, 0, { metadataMaxAgeMs: 1000 });
  const consumer = join({ topics: [], assignments: [0, 1].map((partition) => ({ topic: 'web', partition })) });
  await delivering(world, consumer);
  consumer.pause([{ topic: 'web', partition: 0 }]);
  brokers.create('web', 2);
  await world.sleep(3000);
  await write(0, 2);
  expect(await delivering(world, consumer)).toEqual([1]);
});

test.each([{ partition: '0' }, { partitions: 0 }, { partitions: [-1] }, { partition: 0, partitions: [1] }])(
  'pause() rejects %j',
  async (fields) => {
    const consumer = (await startGroup(1, 0)).join();
    expect(() => consumer.pause([{ topic: 'web', ...fields } as never])).toThrow(/partitions of topic 'web' in pause/);
  },
);
