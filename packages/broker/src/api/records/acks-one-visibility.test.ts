import { Errors, type TopicId } from '@moldau/core';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import type { KafkaClient } from '../../testing/kafka-client.ts';
import { fetchRequest, produceRequest } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

/** Record 0 is committed. Record 1 is acknowledged under acks=1, and its flush takes `flushMs`. */
function acknowledged(flushMs: number, replicas = [1]) {
  const cluster = new BrokerCluster({ brokers: replicas.length });
  cluster.createTopic({ id: WEB, name: 'web', replicas });
  const client = cluster.broker().connect();
  client.call('produce', produceRequest(WEB, ['a']));
  const log = cluster.broker().log(WEB);
  log.flushMs = flushMs;
  const { responses } = client.call('produce', produceRequest(WEB, ['b'], { acks: 1 }));
  expect(responses[0]!.partitionResponses[0]).toMatchObject({ errorCode: Errors.NONE, baseOffset: 1 });
  expect(log.flushedOffset).toBe(1);
  return { client, log, clock: cluster.broker().node.clock };
}

function listOffset(client: KafkaClient, timestamp: number) {
  const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, timestamp }] }];
  return client.call('listOffsets', { replicaId: -1, topics }).topics[0]!.partitions[0]!;
}

test('ListOffsets includes a record that the only replica acknowledged, after its flush', () => {
  const { client, log } = acknowledged(100);
  expect(listOffset(client, -1).offset).toBe(2);
  expect(log.flushedOffset).toBe(2);
});

test.each([2, -1])('DeleteRecords up to %i deletes it', (offset) => {
  const { client } = acknowledged(100);
  const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, offset }] }];
  const [result] = client.call('deleteRecords', { topics, timeoutMs: 1000 }).topics[0]!.partitions;
  expect(result).toMatchObject({ errorCode: Errors.NONE, lowWatermark: 2 });
});

test.each([0, 1])('a fetch from offset %i without a wait time returns it, after its flush', (offset) => {
  const { client, log } = acknowledged(100);
  const [result] = client.call('fetch', fetchRequest(WEB, offset)).responses[0]!.partitions;
  expect(result!.highWatermark).toBe(2);
  expect(
    Buffer.concat([result!.records as Buffer].flat())
      .subarray(-2, -1)
      .toString(),
  ).toBe('b');
  expect(log.flushedOffset).toBe(2);
});

test('a stalled flush neither blocks readers nor exposes the record', () => {
  const { client } = acknowledged(50_000);
  expect(listOffset(client, -1)).toMatchObject({ errorCode: Errors.NONE, offset: 1 });
  expect(client.call('fetch', fetchRequest(WEB, 0)).responses[0]!.partitions[0]!.highWatermark).toBe(1);
});

test('readers do not wait for a record that followers have to replicate', () => {
  const { client, clock } = acknowledged(100, [1, 2]);
  const sentAt = clock.now();
  expect(listOffset(client, -1).offset).toBe(1);
  expect(clock.now() - sentAt).toBeLessThan(20);
});
