// What Queues.Consume responds to a worker that makes mistakes.
import type { Cluster } from '@moldau/client';
import { errorInfo, uuidToBytes } from '@moldau/core';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { systemClock, systemTimers } from '../../../packages/client/src/io/system-ports.ts';
import { messages, methods, openStream } from '../../../packages/rpc/src/index.ts';
import { NetworkTransport } from '../../../packages/rpc/src/io/network-transport.ts';
import { fill, lagOf, newQueue } from '../../kit/queues/scenarios.ts';
import { until } from '../../kit/until.ts';

const { ConsumeRequest, RecordAcknowledgement } = messages.client;
const transport = new NetworkTransport({ clock: systemClock, timers: systemTimers });
let cluster: TestCluster;
let client: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { 'offsets.topic.num.partitions': 1 } });
  client = await cluster.client();
});
afterAll(async () => {
  transport.close();
  await cluster.stop();
});

function consume(first: Partial<messages.client.ConsumeRequest>) {
  const responses: messages.client.ConsumeResponse[] = [];
  const handler = {
    message: (response: messages.client.ConsumeResponse) => void responses.push(response),
    closed() {},
  };
  const stream = openStream(transport, cluster.bootstrap, methods.Queues.Consume, 'control', handler);
  let correlation = 0;
  const call = (fields: Partial<messages.client.ConsumeRequest>) => {
    const sent = ++correlation;
    stream.send(ConsumeRequest.create({ deliveryLimit: first.deliveryLimit ?? 0, ...fields, correlation: sent }));
    return until('the response arrives', () =>
      responses.find(({ correlation, error }) => correlation === sent || error !== 0),
    );
  };
  return { responses, call, opened: call(first) };
}

test('a wrong acknowledgement gets its error, fails no other, and finishes no record', async () => {
  await newQueue({ client }, 'raw', 1);
  await fill({ client }, 'raw', 6);
  const [described] = (await client.admin.metadata({ topics: ['raw'] })).topics;
  const place = { topicId: uuidToBytes(described!.id), partition: 0 };
  const partitions = { partitions: [{ ...place, leaderEpoch: -1 }] };
  const [mine, theirs] = ['one', 'two'].map((memberId) => ({
    group: 'raw',
    memberId,
    stream: 1,
    partitions,
    deliveryLimit: 2,
  }));
  const deliveryTo = async (first: typeof mine) => {
    const stream = consume(first!);
    const { stateId, acquired } = await until(
      'records arrive',
      () => stream.responses.flatMap(({ deliveries }) => deliveries)[0],
    );
    return { ...stream, accept: RecordAcknowledgement.create({ ...place, ...acquired[0]!, stateId, type: 1 }) };
  };
  const { call, accept } = await deliveryTo(mine);
  const other = await deliveryTo(theirs);
  const cases: [Partial<typeof accept>, string][] = [
    [other.accept, 'INVALID_RECORD_STATE'],
    [{ firstOffset: 5, lastOffset: 5 }, 'INVALID_RECORD_STATE'],
    [{ firstOffset: 3, lastOffset: Number.MAX_SAFE_INTEGER }, 'INVALID_RECORD_STATE'],
    [{ firstOffset: 0, lastOffset: 1 }, 'INVALID_REQUEST'],
    [{ firstOffset: 1, lastOffset: 0 }, 'INVALID_REQUEST'],
    [{ type: 9 }, 'INVALID_REQUEST'],
    [{ lastOffset: 0, deliveryCount: 2 }, 'INVALID_RECORD_STATE'],
    [{ lastOffset: 0, stateId: '' }, 'INVALID_RECORD_STATE'],
    [{ partition: 7 }, 'UNKNOWN_TOPIC_OR_PARTITION'],
    [{ topicId: Buffer.alloc(3) }, 'UNKNOWN_TOPIC_ID'],
    [{ lastOffset: 0 }, 'NONE'],
  ];
  const { acknowledgementErrors } = await call({
    acknowledgements: cases.map(([change]) => ({ ...accept, ...change })),
  });
  expect(acknowledgementErrors.map((code) => errorInfo(code).name)).toEqual(cases.map(([, name]) => name));
  expect(await lagOf({ client }, 'raw')).toBe(5);
});

test('a stream needs a group and a member, and ends when the member opens a newer one', async () => {
  expect(await consume({ group: 'raw' }).opened).toMatchObject({
    message: expect.stringContaining('the group and the member'),
  });
  const old = consume({ group: 'raw', memberId: 'twice', stream: 1 });
  expect(await old.opened).toMatchObject({ error: 0, settings: { lockMs: 30_000 } });
  await consume({ group: 'raw', memberId: 'twice', stream: 2 }).opened;
  expect(errorInfo((await old.call({})).error).name).toBe('SHARE_SESSION_NOT_FOUND');
});
