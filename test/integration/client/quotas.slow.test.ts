// The SDK under quotas, over real sockets and lanes. A quota only slows requests down, so all bounds are lower bounds.
import { once } from 'node:events';
import { createConnection } from 'node:net';
import type { Cluster } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';

let cluster: TestCluster;
let admin: Cluster['admin'];

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { 'quota.window.num': 2, 'controller.quota.window.num': 1 } });
  ({ admin } = await cluster.client({ protocol: 'moldau' })); // Only gRPC has the calls for quotas.
});

afterAll(() => cluster.stop());

const LIMIT = 200_000;
const use = async (key: string) => (await admin.quotaUse()).filter((account) => account.key === key);

async function lasted(work: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await work();
  return performance.now() - began;
}

test('a producer and a consumer stay within their byte rates, and neither loses nor repeats a record', async () => {
  await admin.createTopic({ name: 'web', partitions: 1 });
  await admin.alterQuotas({ clientId: 'greedy' }, { set: { producer_byte_rate: LIMIT, consumer_byte_rate: LIMIT } });
  const greedy = await cluster.client({ clientId: 'greedy' });
  const producer = greedy.producer({ maxRequestSize: 20_000 });
  const values = Array.from({ length: 60 }, (_, number) => String(number).padEnd(10_000));
  const read: string[] = [];
  const consume = async () => {
    const consumer = greedy.consumer({ topics: ['web'], from: 'beginning' });
    for await (const { value } of consumer) if (read.push(String(value)) === values.length) break;
  };
  // Of three seconds of quota, the first is burst credit, and the last response is sent before its throttle time.
  expect(await lasted(() => producer.sendMany(values.map((value) => ({ topic: 'web', value }))))).toBeGreaterThan(1800);
  expect(await lasted(consume)).toBeGreaterThan(900);
  expect([read, producer.metrics.retries]).toEqual([values, 0]);
  await (await cluster.client({ clientId: 'honest' })).producer().send({ topic: 'web', value: 'beside' });
  expect(await use('producer_byte_rate')).toMatchObject([{ broker: 1, entity: { clientId: 'greedy' }, limit: LIMIT }]);
});

test('throttled topic creations are retried, unless the retry would exceed the timeout', async () => {
  await admin.alterQuotas({ clientId: 'builder' }, { set: { controller_mutation_rate: 10 } });
  const builder = (await cluster.client({ clientId: 'builder' })).admin;
  const topics = [
    { name: 'first', partitions: 15 },
    { name: 'second', partitions: 50 },
  ];
  expect(
    await lasted(async () =>
      expect(await builder.createTopics(topics)).toMatchObject(topics.map(({ name }) => ({ name, error: undefined }))),
    ),
  ).toBeGreaterThan(450);
  await expect(builder.createPartitions('first', 16, { timeoutMs: 1000 })).rejects.toMatchObject({
    error: 'THROTTLING_QUOTA_EXCEEDED',
  });
});

test('event-loop time counts against the request quota, and throttles calls', async () => {
  await admin.alterQuotas({ user: 'ANONYMOUS' }, { set: { request_percentage: 0.0001 } });
  await admin.metadata();
  expect(
    await lasted(() => admin.alterQuotas({ user: 'ANONYMOUS' }, { remove: ['request_percentage'] })),
  ).toBeGreaterThan(950);
});

test('a connection above the connection rate of its address is closed before it is read', async () => {
  await admin.alterQuotas({ ip: '127.0.0.1' }, { set: { connection_creation_rate: 1 } });
  const sockets = [1, 2, 3].map(() => createConnection(Number(cluster.bootstrap.split(':')[1]), '127.0.0.1').resume());
  await Promise.any(sockets.map((socket) => once(socket, 'close')));
  expect(sockets.filter(({ closed }) => !closed)).toHaveLength(2);
  for (const socket of sockets) socket.destroy();
  expect(await use('connection_creation_rate')).toMatchObject([{ entity: { ip: '127.0.0.1' }, limit: 1 }]);
});
