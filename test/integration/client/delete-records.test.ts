import { topic } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';

test('deleteRecords reports each partition in order, and a malformed call deletes nothing', async () => {
  await using cluster = await startCluster({ brokers: 3 });
  const client = await cluster.client();
  const { admin } = client;
  await admin.createTopic({ name: 'orders', partitions: 4 });
  await admin.createTopic({ name: 'prices', partitions: 1, configs: { 'cleanup.policy': 'compact' } });
  const orders = [0, 1, 2, 3].map((partition) => ({ topic: 'orders', partition }));
  const producer = client.producer();
  await Promise.all(orders.flatMap((to) => ['a', 'b', 'c'].map((value) => producer.send({ ...to, value }))));
  const below = (partition: number, offset: number) => ({ topic: 'orders', partition, offset });

  for (const offset of [-1, 1.5, Number.NaN, '1', 1n, undefined])
    await expect(admin.deleteRecords([below(0, 3), below(1, offset as number)])).rejects.toThrow(
      'partitions[1].offset of deleteRecords()',
    );
  await expect(admin.deleteRecords([below(0, 3), below(0, 1)])).rejects.toThrow('orders-0 is listed twice');
  await expect(admin.deleteRecords(below(0, 3) as never)).rejects.toThrow('is not a list');
  expect(await admin.deleteRecords([])).toEqual([]);

  const results = await admin.deleteRecords([
    below(3, 3),
    { topic: 'prices', partition: 0, offset: 0 },
    below(1, 4),
    { topic: topic('orders'), partition: 0, offset: 2 },
  ]);
  expect(results.map((result) => ({ ...result, error: result.error?.error }))).toEqual([
    { topic: 'orders', partition: 3, logStartOffset: 3, error: undefined },
    { topic: 'prices', partition: 0, logStartOffset: -1, error: 'POLICY_VIOLATION' },
    { topic: 'orders', partition: 1, logStartOffset: -1, error: 'OFFSET_OUT_OF_RANGE' },
    { topic: 'orders', partition: 0, logStartOffset: 2, error: undefined },
  ]);
  expect(await admin.deleteRecords([below(0, 1)])).toMatchObject([{ logStartOffset: 2, error: undefined }]);
  const starts = await admin.listOffsets(orders.map((partition) => ({ ...partition, at: 'beginning' })));
  expect(starts.map(({ offset }) => offset)).toEqual([2, 0, 0, 3]);
});
