import type { Script } from '@moldau/kafka-client/testing';
import { type messages, methods } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { BROKER_1, idBytes, ScriptedTransport } from './testing/scripted-transport.ts';

const { Fetch } = methods.Data;

function requestFor(partition: number, fetchOffset = 0): messages.client.FetchRequest {
  const partitions = [
    { topicId: idBytes(1), partition, fetchOffset, leaderEpoch: 0, lastFetchedEpoch: -1, maxBytes: 9 },
  ];
  return { ...Fetch.request.decode(Buffer.alloc(0)), correlation: partition, maxWaitMs: 500, maxBytes: 9, partitions };
}

/** A broker whose responses are full with the records of their first partition. Those consist of its fetch offset. */
const fetch: NonNullable<Script['fetch']> = ({ topics }) => ({
  throttleTimeMs: 0,
  responses: topics.map(({ topicId, partitions }, index) => ({
    topicId,
    partitions: partitions.map(({ partition: partitionIndex, fetchOffset }) => {
      const records = index === 0 ? Buffer.of(fetchOffset) : null;
      return { partitionIndex, errorCode: 0, highWatermark: 9, abortedTransactions: null, records };
    }),
  })),
});

test('concurrent fetches come to share one long poll, in which they take turns to be first', async () => {
  const kafka = new ScriptedTransport({ fetch });
  const served: number[] = [];
  const stream = kafka.transport.openTyped(BROKER_1, Fetch, {
    message({ correlation, partitions }) {
      for (const { partition, records } of partitions) if (records.length > 0) served.push(partition);
      stream.send(requestFor(correlation));
    },
    closed() {},
  });
  for (let partition = 0; partition < 8; partition++) stream.send(requestFor(partition));
  await kafka.sleep(40);
  const [first, second, ...later] = kafka.received('fetch').map(({ request }) => request);
  expect([first!.maxWaitMs, second!.maxWaitMs, kafka.brokers.dialed.length]).toEqual([500, 10, 2]);
  expect(new Set(later.map(({ maxWaitMs, maxBytes, topics }) => `${maxWaitMs} ${maxBytes} ${topics.length}`))).toEqual(
    new Set(['500 72 8']),
  );
  expect(new Set(served.slice(-8)).size).toBe(8);
});

test('two fetches of one partition each get their own records', async () => {
  const kafka = new ScriptedTransport({ fetch });
  const stream = kafka.open(Fetch);
  const offsets = [1, 2, 3, 4];
  for (const offset of offsets) stream.send({ ...requestFor(0, offset), correlation: offset });
  stream.end();
  expect(await stream.ended()).toEqual({ kind: 'ok' });
  for (const _ of offsets) {
    const { correlation, partitions } = await stream.next();
    expect(partitions).toMatchObject([{ records: Buffer.of(correlation) }]);
  }
});

test('a fetch keeps the order of its partitions across topics', async () => {
  const kafka = new ScriptedTransport({ fetch });
  const stream = kafka.open(Fetch);
  const wanted = (topic: number, partition: number) => ({
    ...requestFor(partition).partitions[0]!,
    topicId: idBytes(topic),
  });
  stream.send({ ...requestFor(0), partitions: [wanted(1, 0), wanted(2, 1), wanted(2, 2), wanted(1, 3)] });
  expect((await stream.next()).partitions).toHaveLength(4);
  const { topics } = kafka.received('fetch')[0]!.request;
  expect(topics.map(({ partitions }) => partitions.map(({ partition }) => partition))).toEqual([[0], [1, 2], [3]]);
});
