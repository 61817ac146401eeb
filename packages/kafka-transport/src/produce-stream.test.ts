import { Errors } from '@moldau/core';
import { apiVersionsResponse, type Script } from '@moldau/kafka-client/testing';
import { methods } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { BROKER_1, idBytes, metadataWith, ScriptedTransport, topicMetadata } from './testing/scripted-transport.ts';

const { Admin, Data } = methods;

/** The single byte of a batch is the offset that `reversing` gives it. */
const batch = (topic: number, partition: number, offset: number) => ({
  topicId: idBytes(topic),
  partition,
  records: Buffer.of(offset),
});
const request = (...partitions: ReturnType<typeof batch>[]) => ({ acks: -1, timeoutMs: 1000, partitions });

const reversing: NonNullable<Script['produce']> = ({ acks, topicData }) => {
  const responses = topicData.toReversed().map(({ name, topicId, partitionData }) => ({
    name,
    topicId,
    partitionResponses: partitionData.toReversed().map(({ index, records }) => {
      return { index, errorCode: Errors.NONE, baseOffset: records![0]! };
    }),
  }));
  return acks === 0 ? 'silence' : { responses };
};

async function start(produce: Script['produce'] = reversing, version = 13) {
  const kafka = new ScriptedTransport({
    apiVersions: () => apiVersionsResponse({ produce: version }),
    metadata: () => metadataWith([topicMetadata('a', 1), topicMetadata('b', 2)]),
    produce,
  });
  await kafka.call(Admin.Metadata, { topics: ['a', 'b'] });
  return { kafka, stream: kafka.open(Data.Produce) };
}

describe.each([11, 13])('with version %i of Produce', (version) => {
  test('batches of one partition go in separate requests, and their results keep their order (KT1, KT2)', async () => {
    const { kafka, stream } = await start(reversing, version);
    stream.send(request(batch(1, 0, 1), batch(1, 0, 2), batch(2, 0, 3), batch(1, 1, 4), batch(1, 0, 5)));
    stream.send(request(batch(1, 0, 6)));
    expect((await stream.next()).partitions.map(({ baseOffset }) => baseOffset)).toEqual([1, 2, 3, 4, 5]);
    await stream.next();
    const offsets = kafka
      .received('produce')
      .map(({ request }) =>
        request.topicData.flatMap((topic) => topic.partitionData.map(({ records }) => records![0])),
      );
    expect(offsets).toEqual([[1, 4, 3], [2], [5], [6]]);
  });

  test('a missing result is an unknown outcome (KT2)', async () => {
    const omitting: Script['produce'] = (given, context) =>
      reversing({ ...given, topicData: given.topicData.slice(1) }, context);
    const { stream } = await start(omitting, version);
    stream.send(request(batch(1, 0, 1), batch(2, 0, 2)));
    expect((await stream.next()).partitions).toMatchObject([{ error: Errors.NETWORK_EXCEPTION }, { baseOffset: 2 }]);
  });
});

test('a version with names sends no batch of an unknown topic id', async () => {
  const { kafka, stream } = await start(reversing, 11);
  stream.send(request(batch(9, 0, 1), batch(2, 0, 2)));
  expect((await stream.next()).partitions).toMatchObject([{ error: Errors.UNKNOWN_TOPIC_ID }, { baseOffset: 2 }]);
  expect(kafka.received('produce')).toMatchObject([{ request: { topicData: [{ name: 'b' }] } }]);
});

test('a stream whose connection cannot be set up is unreachable (KT3)', async () => {
  const kafka = new ScriptedTransport({ produce: reversing });
  kafka.brokers.unreachable.add(BROKER_1);
  await expect(kafka.call(Data.Produce, request(batch(1, 0, 1)))).rejects.toMatchObject({ kind: 'unreachable' });
  expect(kafka.received('produce')).toEqual([]);
});

test.each([
  ['closes the connection', 'disconnect'],
  ['does not respond', 'silence'],
  ['sends an invalid response', Buffer.from('0000000100', 'hex')],
] as const)('a written request is unavailable and not sent again if the broker %s (KT3, KT4)', async (_, reply) => {
  const { kafka, stream } = await start(() => reply);
  stream.send(request(batch(1, 0, 1)));
  expect(await stream.ended()).toMatchObject({ kind: 'unavailable' });
  await kafka.sleep(120_000);
  expect(kafka.received('produce')).toHaveLength(1);
});

test('a stream is unavailable if the network fails after a request was written (KT3)', async () => {
  const { kafka, stream } = await start();
  stream.send(request(batch(1, 0, 1)));
  await stream.next();
  kafka.brokers.unreachable.add(BROKER_1);
  stream.send(request(batch(1, 0, 2)));
  expect(await stream.ended()).toMatchObject({ kind: 'unavailable' });
});

test('a stream that is cancelled during the setup sends nothing', async () => {
  const kafka = new ScriptedTransport({ produce: reversing });
  const stream = kafka.open(Data.Produce);
  stream.send(request(batch(1, 0, 1)));
  stream.cancel();
  await kafka.sleep(100);
  expect([kafka.received('produce'), kafka.brokers.openConnections]).toEqual([[], 0]);
});

test('with acks=0 a stream limits its unwritten requests, and ends when the broker has read them all', async () => {
  const { kafka, stream } = await start();
  const hasRoom = [1, 2, 3, 4, 5, 6].map((offset) => stream.send({ ...request(batch(1, 0, offset)), acks: 0 }));
  expect(hasRoom).toEqual([true, true, true, true, false, false]);
  stream.end();
  expect(await stream.ended()).toEqual({ kind: 'ok' });
  expect(kafka.brokers.received.slice(-7).map(({ api }) => api)).toEqual([...hasRoom.map(() => 'produce'), 'metadata']);
});
