import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';
import { leaveHanging } from '../../kit/protocol/leave-hanging.ts';

test('an open transaction is listed, described and aborted, and its producer is fenced', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const transactions = (...words: string[]) => moldau(['transactions', ...words], '', cluster.bootstrap);
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  const open = client.producer({ transactionalId: 'shop-1' }).transaction(async (tx) => {
    await tx.send({ topic: 'orders', value: 'tea' });
    expect((await transactions('list', '--state', 'ongoing')).stdout).toMatch(/^shop-1 +\d+ +Ongoing$/m);
    expect((await transactions('describe', 'shop-1')).stdout).toMatch(/^shop-1 {2}Ongoing for .*\norders:0\n$/);
    expect((await transactions('abort', 'shop-1')).stdout).toBe('aborted shop-1; its producer is fenced\n');
  });
  await expect(open).rejects.toMatchObject({ error: 'PRODUCER_FENCED' });
  expect((await transactions('abort', 'shop-2')).stderr).toContain('see moldau transactions list');
});

test('a hanging transaction is found and aborted, which unblocks consumers', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const findHanging = async (...words: string[]) =>
    (await moldau(['transactions', 'find-hanging', ...words], '', cluster.bootstrap)).stdout;
  await leaveHanging(cluster.bootstrap, 'orders');
  const client = await cluster.client();
  await client.producer().send({ topic: 'orders', value: 'behind' });
  const [hanging] = await client.admin.openTransactions([{ topic: 'orders', partition: 0 }]);
  await expect(client.admin.abortHangingTransaction({ ...hanging!, producerEpoch: -1 })).rejects.toThrow('look again');
  expect(await findHanging()).toMatch(/^orders +0 +\d+ +0 +0 .*\nadd --abort to abort them\n$/m);
  expect(await findHanging('orders', '--abort')).toMatch(/^orders .* aborted$/m);
  expect(await findHanging('orders')).toBe('no hanging transactions; 0 open in 1 partitions\n');
  const records = await client.consumer({ topics: ['orders'], from: 'beginning' }).poll();
  expect(records.map(({ value }) => String(value))).toEqual(['behind']);
});
