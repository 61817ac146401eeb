import { type CodecError, json, topic } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';

const input = topic('in', { value: json() });

/** Offset 2 of the topic `in` is undecodable. */
async function start() {
  const settings = { 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 };
  const cluster = await startCluster({ brokers: 1, settings });
  const client = await cluster.client();
  await client.admin.createTopics(['in', 'out'].map((name) => ({ name, partitions: 1 })));
  await client.producer().sendMany(['0', '1', '{', '3'].map((value) => ({ topic: 'in', value })));
  const consumer = client.consumer({ group: 'skip', topics: [input], from: 'beginning' });
  return { cluster, client, consumer, [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() };
}

test('a batch run commits the records before an undecodable one, which a seek then skips alone', async () => {
  await using started = await start();
  const { cluster, client, consumer } = started;
  const ending = new AbortController();
  const run = () =>
    consumer.run({
      transactionalId: 'skip',
      signal: ending.signal,
      handleBatch(records, tx) {
        for (const { value } of records) tx.send({ topic: 'out', value: String(value) });
        if (records.at(-1)!.offset === 3) ending.abort();
      },
    });
  const { record } = (await run().catch((error) => error)) as CodecError;
  expect(await client.admin.groupOffsets('skip')).toMatchObject([{ offset: 2 }]);
  consumer.seek(record!, { offset: record!.offset + 1 });
  await run();
  expect((await cluster.records('out')).map(({ value }) => String(value))).toEqual(['0', '1', '3']);
});

test('the error of a transactional run has no record to skip if the earlier results were not committed', async () => {
  await using started = await start();
  const running = started.consumer.run({
    transactionalId: 'skip',
    producer: { maxRequestSize: 1000 },
    handle: (_, { tx }) => tx.send({ topic: 'out', value: 'x'.repeat(2000) }),
  });
  const error = (await running.catch((error) => error)) as CodecError;
  expect([error.message, error.record]).toEqual([expect.stringContaining('offset 2'), undefined]);
});
