import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';

const web = { topic: 'web', partition: 0 };

test('a leader that does not respond is not reported as missing, and a search by time names the store', async () => {
  const { world, brokers, cluster } = startHarness();
  const [partition] = brokers.create('web', 1);
  brokers.kill(partition!.leader);
  const queries = [
    { ...web, at: 'end' },
    { ...web, at: { timestamp: 0 } },
  ] as const;
  const [end, byTime] = await world.settle(cluster.admin.listOffsets(queries, { timeoutMs: 3000 }));
  expect(end!.error?.message).toBe('the leader of web-0 does not respond (LEADER_NOT_AVAILABLE); run moldau doctor');
  expect(byTime!.error?.message).toMatch(/^the leader of web-0 does not respond .*moldau storage status/);
  expect(end).not.toHaveProperty('isLeaderSilent');
});

test('a partition without a leader is reported as such', async () => {
  const { world, brokers, cluster } = startHarness();
  brokers.elect(brokers.create('web', 1)[0]!, -1);
  const listed = cluster.admin.listOffsets([{ ...web, at: { timestamp: 0 } }], { timeoutMs: 3000 });
  const [result] = await world.settle(listed);
  expect(result!.error?.message).toBe('web-0: the partition currently has no leader (LEADER_NOT_AVAILABLE)');
});
