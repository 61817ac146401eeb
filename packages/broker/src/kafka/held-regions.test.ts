import { type FileRegion, isRegion, type Offset, type TopicId } from '@moldau/core';
import { apis } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../testing/broker-cluster.ts';
import { batchOf, fetchRequest, produceRequest } from '../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

/** Sets up one committed record, which is returned as a region to connections that accept regions. */
function withRegions() {
  const cluster = new BrokerCluster();
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
  const client = cluster.broker().connect();
  client.call('produce', produceRequest(WEB, ['a']));
  const bytes = batchOf(['from a region']);
  const count = { made: 0, holds: 0, holdsAtWrite: [] as number[] };
  // As with a real region, a shallow copy has no methods.
  const region = Object.create({ hold: () => void count.holds++, release: () => void count.holds-- });
  region.length = bytes.length;
  const readParts = () => {
    count.made++;
    return { kind: 'served', batches: [region as FileRegion], bytes: bytes.length, next: 1 as Offset };
  };
  const log = Object.assign(cluster.broker().log(WEB), { readParts });
  const { connection } = client;
  const write = connection.write.bind(connection);
  connection.takesRegions = true;
  connection.write = (parts) => {
    if (parts.some(isRegion)) count.holdsAtWrite.push(count.holds);
    return write(parts.map((part) => (isRegion(part) ? bytes : part)));
  };
  /** Queues a response behind one that takes a second. */
  const queueResponse = () => {
    client.send('fetch', fetchRequest(WEB, 1, { maxWaitMs: 1000 }));
    client.send('fetch', fetchRequest(WEB, 0));
    cluster.run(100);
    expect(count.holds).toBe(1);
  };
  return { cluster, client, log, bytes, count, queueResponse };
}

test('a region is sent as the same bytes on connections that accept regions', () => {
  const { client, bytes, count } = withRegions();
  const records = () => client.call('fetch', fetchRequest(WEB, 0)).responses[0]!.partitions[0]!.records!;
  expect(records().equals(bytes)).toBe(true);
  client.connection.takesRegions = false;
  expect(records().equals(bytes)).toBe(false);
  expect(count).toEqual({ made: 1, holds: 0, holdsAtWrite: [1] });
});

test('every version of Fetch carries it', () => {
  const { client, bytes } = withRegions();
  for (let version = apis.fetch.versions.min; version <= apis.fetch.versions.max; version++) {
    const { responses } = client.call('fetch', fetchRequest(WEB, 0, { name: 'web' }), version);
    expect([version, responses[0]!.partitions[0]!.records!.equals(bytes)]).toEqual([version, true]);
  }
});

test('a region is held while its response waits for an earlier one', () => {
  const { cluster, count, queueResponse } = withRegions();
  queueResponse();
  cluster.run(1000);
  expect(count).toEqual({ made: 1, holds: 0, holdsAtWrite: [1] });
});

test.each(['leaves', 'sends nonsense'])('and released when the client %s', (what) => {
  const { cluster, client, count, queueResponse } = withRegions();
  queueResponse();
  if (what === 'leaves') client.connection.hangUp();
  else client.connection.send(Buffer.from([0, 0, 0, 1, 0]));
  cluster.run(2000);
  expect(count).toEqual({ made: 1, holds: 0, holdsAtWrite: [] });
});

test('a region is released when its response cannot be encoded', () => {
  const { cluster, client, log, count } = withRegions();
  const { readParts } = log;
  log.readParts = () => ({
    ...readParts(),
    batches: [...readParts().batches, { length: 2 ** 31, hold() {}, release() {} } as never],
  });
  client.send('fetch', fetchRequest(WEB, 0, { name: 'web' }), 11);
  cluster.run(100);
  expect([client.connection.state, count.holds, count.holdsAtWrite]).toEqual(['destroyed', 0, []]);
  expect(count.made).toBeGreaterThan(0);
});

test('a fetch that reads, finds too little and waits holds nothing meanwhile', () => {
  const { cluster, client, count } = withRegions();
  client.send('fetch', { ...fetchRequest(WEB, 0, { maxWaitMs: 1000 }), minBytes: 10_000 });
  cluster.run(100);
  expect(count).toEqual({ made: 1, holds: 0, holdsAtWrite: [] });
  cluster.run(1000);
  expect(count).toEqual({ made: 2, holds: 0, holdsAtWrite: [1] });
});
