import type { TopicId } from '@moldau/core';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../testing/broker-cluster.ts';
import { fetchRequest, produceRequest } from '../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

/** Sets up one committed record. Each read of it takes a hold, as a read of pooled memory does. */
function withHolds() {
  const cluster = new BrokerCluster();
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
  const client = cluster.broker().connect();
  client.call('produce', produceRequest(WEB, ['a']));
  const log = cluster.broker().log(WEB);
  const read = log.read.bind(log);
  const holds = new Set<object>();
  log.read = (...args) => {
    const hold = { release: () => void holds.delete(hold) };
    holds.add(hold);
    return { ...read(...args), holds: [hold] };
  };
  return { cluster, client, holds };
}

test('the memory of a response is held until the connection has sent it', () => {
  const { cluster, client, holds } = withHolds();
  client.send('fetch', fetchRequest(WEB, 0));
  cluster.run(100);
  expect(holds.size).toBe(1);
  expect([client.responses().length, holds.size]).toEqual([2, 0]);
});

test('it is held while the response waits for an earlier one', () => {
  const { cluster, client, holds } = withHolds();
  client.send('produce', produceRequest(WEB, ['b']));
  client.send('fetch', fetchRequest(WEB, 2, { maxWaitMs: 1000 }));
  client.send('fetch', fetchRequest(WEB, 0));
  cluster.run(100);
  expect([client.responses().length, holds.size]).toEqual([2, 1]);
  cluster.run(1000);
  expect([client.responses().length, holds.size]).toEqual([4, 0]);
});

test('it is never released if the connection closes first, because the socket may still read it', () => {
  const { cluster, client, holds } = withHolds();
  client.send('fetch', fetchRequest(WEB, 0));
  cluster.run(100);
  client.connection.hangUp();
  cluster.run(100);
  expect(holds.size).toBe(1);
});

test('a fetch that finds too little holds nothing while it waits', () => {
  const { cluster, client, holds } = withHolds();
  client.send('fetch', { ...fetchRequest(WEB, 0, { maxWaitMs: 1000 }), minBytes: 10_000 });
  cluster.run(100);
  expect(holds.size).toBe(0);
  cluster.run(1000);
  expect(holds.size).toBe(1);
});
