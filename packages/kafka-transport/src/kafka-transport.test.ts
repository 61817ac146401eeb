import { Errors } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { expect, test } from 'vitest';
import {
  BROKER_1,
  BROKER_2,
  IDLE_MS,
  idBytes,
  metadataWith,
  ScriptedTransport,
  topicId,
  topicMetadata,
} from './testing/scripted-transport.ts';

const { Admin, Data, Groups, Transactions } = methods;

test('each waiting fetch has its own connection, and other calls do not wait for it (KT5)', async () => {
  const kafka = new ScriptedTransport({
    fetch: ({ maxWaitMs }) => (maxWaitMs > 0 ? 'silence' : { throttleTimeMs: 0, responses: [] }),
  });
  const stream = kafka.open(Data.Fetch);
  for (const [correlation, maxWaitMs] of [500, 500, 0].entries()) stream.send({ correlation, maxWaitMs });
  expect((await stream.next()).correlation).toBe(2);
  await kafka.call(Admin.Metadata, {});
  expect(kafka.brokers.openConnections).toBe(3);
  stream.cancel();
  await kafka.sleep(1);
  expect(kafka.brokers.openConnections).toBe(1);
});

test('a connection closes when it has been idle, and each use postpones that', async () => {
  const kafka = new ScriptedTransport();
  for (let use = 0; use < 3; use++) {
    await kafka.call(Admin.Metadata, {});
    await kafka.sleep(IDLE_MS - 10);
  }
  expect([kafka.brokers.dialed.length, kafka.brokers.openConnections]).toEqual([1, 1]);
  await kafka.sleep(20);
  expect(kafka.brokers.openConnections).toBe(0);
  await kafka.call(Admin.Metadata, {});
});

test('a throttled fetch does not leave its connection to other calls', async () => {
  const kafka = new ScriptedTransport({ fetch: () => ({ throttleTimeMs: 20_000, responses: [] }) });
  expect((await kafka.call(Data.Fetch, {})).throttle).toEqual({ waitMs: 20_000 });
  const before = kafka.brokers.time.now();
  await kafka.call(Admin.Metadata, {});
  expect(kafka.brokers.time.now() - before).toBeLessThan(1000);
});

test('a call gives up a silent broker after 2 s, so that the SDK can try another', async () => {
  const kafka = new ScriptedTransport({ apiVersions: () => 'silence' });
  const before = kafka.brokers.time.now();
  await expect(kafka.call(Admin.Metadata, {})).rejects.toMatchObject({ kind: 'unreachable' });
  expect(kafka.brokers.time.now() - before).toBe(2000);
});

test('the failure of a setup that no call has waited for reaches the next call, once', async () => {
  const kafka = new ScriptedTransport({ apiVersions: () => 'silence' });
  await expect(kafka.call(Admin.Metadata, {})).rejects.toMatchObject({ isResolving: true });
  await kafka.sleep(10_000);
  await expect(kafka.call(Admin.Metadata, {})).rejects.toMatchObject({ message: expect.stringContaining('10000 ms') });
  await expect(kafka.call(Admin.Metadata, {})).rejects.toMatchObject({ isResolving: true });
  expect(kafka.brokers.dialed).toHaveLength(2);
});

test('many short calls share four connections', async () => {
  const kafka = new ScriptedTransport();
  const streams = Array.from({ length: 20 }, () => kafka.open(Admin.Metadata));
  for (const stream of streams) stream.send({});
  for (const stream of streams) await stream.next();
  expect(kafka.brokers.dialed).toHaveLength(4);
});

test('close leaves no connection and no timer', async () => {
  const kafka = new ScriptedTransport({ fetch: () => 'silence' });
  await kafka.call(Admin.Metadata, {}, BROKER_2);
  const stream = kafka.open(Data.Fetch);
  stream.send({ maxWaitMs: 500 });
  await kafka.sleep(10);
  kafka.transport.close();
  await stream.ended();
  await kafka.sleep(1);
  expect([kafka.brokers.openConnections, kafka.brokers.time.pending]).toEqual([0, 0]);
});

test.each([
  [true, Errors.TRANSACTION_ABORTABLE],
  [false, Errors.INVALID_TXN_STATE],
])('INVALID_TXN_STATE is abortable only for a commit (commit: %s)', async (commit, error) => {
  const kafka = new ScriptedTransport({ endTxn: () => ({ throttleTimeMs: 0, errorCode: Errors.INVALID_TXN_STATE }) });
  expect(await kafka.call(Transactions.End, { transactionalId: 'billing', commit })).toMatchObject({ error });
});

test('the end of a transaction is not sent again after a lost response (KT4)', async () => {
  const kafka = new ScriptedTransport({ endTxn: () => 'disconnect' });
  const ending = kafka.call(Transactions.End, { transactionalId: 'billing', commit: true });
  await expect(ending).rejects.toMatchObject({ kind: 'unavailable' });
  await kafka.sleep(60_000);
  expect(kafka.received('endTxn')).toHaveLength(1);
});

test('a topic is created at the controller if only that accepts it, and is awaited at every broker', async () => {
  const kafka: ScriptedTransport = new ScriptedTransport({
    createTopics: (_, { address }) => {
      const errorCode = address === BROKER_2 ? Errors.NONE : Errors.NOT_CONTROLLER;
      return {
        throttleTimeMs: 0,
        topics: [{ name: 'orders', errorCode, errorMessage: null, topicId: topicId(1), numPartitions: 1 }],
      };
    },
    metadata: (_, { address }) => {
      const isLagging = address === BROKER_1 && kafka.brokers.time.now() < startedAt + 300;
      return metadataWith([topicMetadata('orders', isLagging ? 0 : 1)]);
    },
  });
  const startedAt = kafka.brokers.time.now();
  const topics = [{ name: 'orders', partitions: 1, replicationFactor: 1, assignment: [], configs: new Map() }];
  expect((await kafka.call(Admin.CreateTopics, { topics })).topics).toMatchObject([{ error: 0, id: idBytes(1) }]);
  expect(kafka.received('createTopics').map(({ address }) => address)).toEqual([BROKER_1, BROKER_2]);
  expect(kafka.brokers.time.now() - startedAt).toBeGreaterThanOrEqual(300);
});

test.each([
  [0, 9],
  [86_400_000, 4],
])('a commit without topic ids and with a retention of %i ms uses version %i', async (retentionMs, version) => {
  const kafka = new ScriptedTransport({
    offsetCommit: () => ({ topics: [{ name: 'orders', partitions: [{ partitionIndex: 0, errorCode: 0 }] }] }),
  });
  const offsets = [{ topic: 'orders', partition: 0, offset: 7, leaderEpoch: -1, metadata: '' }];
  await kafka.call(Groups.CommitOffsets, { group: 'billing', offsets, retentionMs });
  const request = { retentionTimeMs: retentionMs || -1, topics: [{ name: 'orders' }] };
  expect(kafka.received('offsetCommit')).toMatchObject([{ version, request }]);
});

test('the error of a coordinator applies to a whole commit, also beside a missing partition', async () => {
  const partitions = [Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.NOT_COORDINATOR].map((errorCode, partitionIndex) => {
    return { partitionIndex, errorCode };
  });
  const kafka = new ScriptedTransport({ offsetCommit: () => ({ topics: [{ name: 'orders', partitions }] }) });
  const offsets = [0, 1].map((partition) => ({ topic: 'orders', partition, offset: 7, leaderEpoch: -1, metadata: '' }));
  expect((await kafka.call(Groups.CommitOffsets, { group: 'billing', offsets })).error).toBe(Errors.NOT_COORDINATOR);
});

test('a broker that reports no features yet is unavailable, and not too old for transactions', async () => {
  const init = new ScriptedTransport().call(Data.InitProducerId, { transactionalId: 'billing' });
  await expect(init).rejects.toMatchObject({ kind: 'unreachable', message: expect.stringContaining('features') });
});
