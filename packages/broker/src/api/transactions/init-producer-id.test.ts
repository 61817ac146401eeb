import { Errors } from '@moldau/core';
import { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';

const idempotent = { transactionalId: null, transactionTimeoutMs: 60_000 };

test('no two producers share an id, whichever broker they use', () => {
  const cluster = new BrokerCluster({ brokers: 2 });
  const clients = [1, 2].map((id) => cluster.broker(id).connect());
  const ids = Array.from({ length: 9 }, (_, i) => {
    const { errorCode, producerId, producerEpoch } = clients[i % 2]!.call('initProducerId', idempotent, 5);
    expect([errorCode, producerEpoch]).toEqual([Errors.NONE, 0]);
    return producerId;
  });
  expect(new Set(ids).size).toBe(9);
});

test('concurrent producers share one allocated block, and each gets an id', () => {
  const cluster = new BrokerCluster();
  const client = cluster.broker().connect();
  for (let i = 0; i < 7; i++) client.send('initProducerId', idempotent, 5);
  cluster.run(100);
  const ids = client.responses().map(({ response }) => (response as { producerId: number }).producerId);
  expect(ids).toEqual([0, 1, 2, 3, 4, 5, 6]);
});

test("a broker drops the low ids of an earlier version's controller, and keeps those of the cluster's own range", () => {
  const cluster = new BrokerCluster();
  const nextId = () => cluster.broker().connect().call('initProducerId', idempotent, 5).producerId;
  expect(nextId()).toBe(0);
  cluster.allocate = () => messages.peer.AllocateProducerIdsResponse.create({ first: 2 ** 41, count: 1000 });
  for (const expected of [2 ** 41, 2 ** 41 + 1]) {
    cluster.run(11_000);
    expect(nextId()).toBe(expected);
  }
});

test('a rejection by the controller becomes a retriable error', () => {
  const cluster = new BrokerCluster();
  cluster.allocate = () => messages.peer.AllocateProducerIdsResponse.create({ error: Errors.STALE_BROKER_EPOCH });
  const client = cluster.broker().connect();
  expect(client.call('initProducerId', idempotent, 5).errorCode).toBe(Errors.COORDINATOR_LOAD_IN_PROGRESS);
  expect(client.call('initProducerId', { ...idempotent, transactionalId: 't' }, 5).errorCode).toBe(
    Errors.COORDINATOR_NOT_AVAILABLE,
  );
});
