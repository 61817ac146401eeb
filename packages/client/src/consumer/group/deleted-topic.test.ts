import { describe, expect, test } from 'vitest';
import { startGroup } from '../../testing/group-harness.ts';

const inOrder = (values: Iterable<number>) => [...values].sort((a, b) => a - b);
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, index) => from + index);

describe('members of a group', () => {
  test('wait when their topic is deleted, and read the next one of its name', async () => {
    const { world, brokers, groups, write, join } = await startGroup(2, 10);
    const seen: number[] = [];
    const members = [join(), join()];
    const ends: unknown[] = [];
    for (const member of members)
      member.run({ handle: ({ value }) => seen.push(Number(value)) }).catch((error) => ends.push(error));
    await world.until(() => members.every(({ assignment }) => assignment.length === 1) && seen.length === 10);
    brokers.topics.delete('web');
    members[0]!.seek(members[0]!.assignment[0]!, 'end'); // The offset cannot be looked up.
    await world.sleep(6000);
    expect(ends).toEqual([]);
    groups.committed.clear(); // A coordinator deletes the offsets of a deleted topic.
    brokers.create('web', 2);
    await write(10, 20);
    const began = world.now;
    await world.until(() => seen.length === 20 || ends.length > 0);
    expect(ends).toEqual([]);
    expect(world.now - began).toBeLessThan(10_000);
    expect(inOrder(seen)).toEqual(range(0, 20));
    await world.until(() => members.every(({ assignment }) => assignment.length === 1));
  });

  test('report why a commit for a deleted topic fails', async () => {
    const { world, brokers, join } = await startGroup(1, 10);
    const consumer = join();
    await world.settle(consumer.poll());
    brokers.topics.delete('web');
    await expect(world.settle(consumer.commit())).rejects.toThrow('the topic was deleted');
  });

  test('resume at the committed offsets of a recreated topic, even a member that did not own its partitions', async () => {
    const { world, brokers, groups, write, join } = await startGroup(1, 10);
    const seen: number[] = [];
    const members = [join(), join()];
    for (const member of members) void member.run({ handle: ({ value }) => seen.push(Number(value)) });
    await world.until(() => seen.length === 10 && groups.members.size === 2);
    brokers.topics.delete('web');
    await world.sleep(6000);
    groups.committed.clear(); // A coordinator deletes the offsets of a deleted topic.
    brokers.create('web', 1);
    await write(10, 20);
    await world.until(() => seen.length === 20 && groups.committed.get('web-0') === 10);
    await world.settle(members.find(({ assignment }) => assignment.length === 1)!.close());
    await write(20, 30);
    await world.until(() => seen.includes(29));
    expect(inOrder(seen)).toEqual(range(0, 30)); // No record is delivered twice.
  });
});

test('a consumer of named partitions does not commit the offset of a deleted topic for its successor', async () => {
  const { world, brokers, groups, write, join } = await startGroup(1, 10);
  const consumer = join({ topics: undefined!, assignments: [{ topic: 'web', partition: 0 }] });
  const records = await world.settle(consumer.poll());
  brokers.topics.delete('web');
  groups.committed.clear();
  brokers.create('web', 1);
  const committing = consumer.commit([{ topic: 'web', partition: 0, offset: records.length }]);
  await expect(world.settle(committing)).rejects.toThrow('the topic was deleted');
  await write(10, 30);
  expect(String((await world.settle(consumer.poll()))[0]!.value)).toBe('10');
  await world.settle(consumer.commit());
  expect(groups.committed.get('web-0')).toBe(consumer.position({ topic: 'web', partition: 0 }));
});
