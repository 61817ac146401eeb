import { describe, expect, test } from 'vitest';
import { startGroup } from '../../testing/group-harness.ts';

const web = { topic: 'web', partition: 0 };

/** The member polls offsets 0 to 2, is removed, and gets the partition back after another member committed. */
async function startWithRegainedPartition(committed = 6) {
  const harness = await startGroup(1, 10);
  const { world, groups } = harness;
  let assignments = 0;
  const consumer = harness.join({ maxPollRecords: 3, enableAutoCommit: false, onAssigned: () => void assignments++ });
  const old = await world.settle(consumer.poll());
  groups.remove([...groups.members.keys()][0]!);
  groups.committed.set('web-0', committed);
  await world.until(() => assignments === 2);
  return { ...harness, consumer, old };
}

describe.each([
  ['before', false],
  ['after', true],
])('%s the next poll, records of a lost assignment', (_, polls) => {
  const start = async () => {
    const harness = await startWithRegainedPartition();
    if (polls) await harness.world.settle(harness.consumer.poll());
    return harness;
  };

  test('cannot be committed in a transaction, and neither can copies of them', async () => {
    const { consumer, old } = await start();
    expect(() => consumer.handOver(old)).toThrow('lost web-0');
    expect(() => consumer.handOver(old.map((record) => ({ ...record })))).toThrow('lost web-0');
  });

  test('cannot be committed by their offsets', async () => {
    const { world, consumer, groups } = await start();
    await expect(world.settle(consumer.commit([{ ...web, offset: 3 }]))).rejects.toThrow('lost web-0');
    expect(groups.committed.get('web-0')).toBe(6);
  });

  test('are ignored by commitLater', async () => {
    const { world, consumer, old, groups } = await start();
    consumer.commitLater(old[2]!);
    await world.sleep(11_000);
    expect(groups.committed.get('web-0')).toBe(6);
  });
});

test('a transaction cannot commit all records delivered so far when their assignment was lost', async () => {
  const { consumer } = await startWithRegainedPartition();
  expect(() => consumer.handOver()).toThrow('lost web-0');
});

test('a member that seeks may commit an earlier offset of a partition that it regained', async () => {
  const { world, consumer, groups } = await startWithRegainedPartition();
  await world.settle(consumer.poll());
  consumer.seek(web, { offset: 1 });
  await world.settle(consumer.commit([{ ...web, offset: 1 }]));
  expect(groups.committed.get('web-0')).toBe(1);
});

test('a member may commit below the offset at which it regained a partition after an offset reset', async () => {
  const { world, consumer, groups } = await startWithRegainedPartition(50);
  expect((await world.settle(consumer.poll()))[0]!.offset).toBe(0);
  await world.settle(consumer.commit([{ ...web, offset: 3 }]));
  expect(groups.committed.get('web-0')).toBe(3);
});

test('a commit that waits for its retry does not overwrite the offset of a later owner', async () => {
  const { world, groups, brokers, join } = await startGroup(1, 10, {
    retryBackoffMs: 20_000,
    retryBackoffMaxMs: 20_000,
  });
  const consumer = join({ maxPollRecords: 3, enableAutoCommit: false });
  await world.settle(consumer.poll());
  const topic = brokers.topics.get('web')!;
  brokers.topics.delete('web'); // The coordinator's error is retriable.
  const outcome = consumer.commit().catch(({ error }) => error);
  await world.until(() => groups.commits === 1);
  brokers.topics.set('web', topic);
  groups.remove([...groups.members.keys()][0]!);
  groups.committed.set('web-0', 6);
  expect([await world.settle(outcome), groups.committed.get('web-0')]).toEqual(['UNKNOWN_MEMBER_ID', 6]);
});

test('a seek that waits for the committed offsets ends with its assignment', async () => {
  const { world, groups, join } = await startGroup(1, 10);
  groups.isLoadingOffsets = true;
  const consumer = join({ enableAutoCommit: false });
  const polled = consumer.poll();
  await world.sleep(1000);
  consumer.seek(web, { offset: 9 });
  groups.remove([...groups.members.keys()][0]!);
  groups.committed.set('web-0', 6);
  await world.sleep(5000);
  groups.isLoadingOffsets = false;
  expect((await world.settle(polled))[0]!.offset).toBe(6);
});
