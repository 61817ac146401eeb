import { expect, test } from 'vitest';
import { startGroup } from '../../testing/group-harness.ts';

test('a member commits the leader epoch with the offset', async () => {
  const { world, brokers, write, join, groups } = await startGroup(1, 0);
  brokers.elect(brokers.topics.get('web')!.partitions[0]!, 2);
  await write(0, 5);
  const consumer = join();
  const records = await world.settle(consumer.poll());
  expect(consumer.handOver(records).offsets).toMatchObject([{ offset: 5, leaderEpoch: 1 }]);
  await world.settle(consumer.commit());
  expect(groups.committedEpochs.get('web-0')).toBe(1);
});

test('a member does not fetch from a leader that is older than the committed offset', async () => {
  const { world, brokers, write, join, groups } = await startGroup(1, 10);
  groups.committed.set('web-0', 110);
  groups.committedEpochs.set('web-0', 1);
  const consumer = join();
  expect(await world.settle(consumer.poll({ timeoutMs: 10_000 }))).toEqual([]);
  expect([consumer.position({ topic: 'web', partition: 0 }), consumer.lag()]).toEqual([110, undefined]);
  await write(10, 120); // The new leader appends these. The member does not know it yet.
  brokers.elect(brokers.topics.get('web')!.partitions[0]!, 2);
  expect((await world.settle(consumer.poll()))[0]!.offset).toBe(110);
});

test('a committed leader epoch that the partition never had delays a member, and does not stop it', async () => {
  const { world, join, groups } = await startGroup(1, 10);
  groups.committed.set('web-0', 4);
  groups.committedEpochs.set('web-0', 70); // The offset was copied from another cluster.
  expect((await world.settle(join().poll()))[0]!.offset).toBe(4);
});

test('a member notices that the log was truncated below the committed offset while no member read it', async () => {
  const { world, brokers, write, join, groups } = await startGroup(1, 100);
  await write(100, 150);
  groups.committed.set('web-0', 150);
  groups.committedEpochs.set('web-0', 0);
  brokers.topics.get('web')!.partitions[0]!.truncate(100, 2);
  await write(1100, 1200);
  const [first] = await world.settle(join().poll());
  expect([first!.offset, String(first!.value)]).toEqual([100, '1100']);
});

test('with auto.offset.reset=none that truncation is an error', async () => {
  const { world, brokers, write, join, groups } = await startGroup(1, 10);
  await write(10, 15);
  groups.committed.set('web-0', 15);
  groups.committedEpochs.set('web-0', 0);
  brokers.topics.get('web')!.partitions[0]!.truncate(10, 2);
  await write(20, 30);
  await expect(world.settle(join({ autoOffsetReset: 'none' }).poll())).rejects.toThrow('truncated to offset 10');
});

test('a stale leader epoch that another client has committed does not rewind the group', async () => {
  const { world, brokers, write, join, groups } = await startGroup(1, 10);
  brokers.topics.get('web')!.partitions[0]!.truncate(10, 2);
  await write(10, 100);
  groups.committed.set('web-0', 95);
  groups.committedEpochs.set('web-0', 0);
  groups.committedByOthers.add('web-0');
  expect((await world.settle(join().poll()))[0]!.offset).toBe(95);
});
