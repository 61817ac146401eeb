import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';

test('a transactional run writes a large output before it handles the next record', async () => {
  const settings = { 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 };
  await using cluster = await startCluster({ brokers: 1, settings });
  await using client = await cluster.client({ compressionType: 'zstd' });
  await client.admin.createTopics([{ name: 'in' }, { name: 'out', partitions: 1 }]);
  await client.producer().sendMany(['a', 'b'].map((value) => ({ topic: 'in', partition: 0, value })));
  const value = Buffer.alloc(1_000_000);
  const ending = new AbortController();
  let written: number | undefined;
  await client.consumer({ group: 'large', topics: ['in'], from: 'beginning' }).run({
    transactionalId: 'large',
    signal: ending.signal,
    async handle({ offset }, { tx }) {
      if (offset === 0) {
        for (let sent = 0; sent < 34; sent++) tx.send({ topic: 'out', value });
        return;
      }
      written = (await client.admin.listOffsets([{ topic: 'out', partition: 0, at: 'end' }]))[0]!.offset;
      ending.abort();
    },
  });
  expect(written).toBeGreaterThanOrEqual(34);
});
