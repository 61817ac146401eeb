import { Errors, type ProducerId, type TopicId } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, test, vi } from 'vitest';
import { BrokerCluster } from './testing/broker-cluster.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const { NONE, OUT_OF_ORDER_SEQUENCE_NUMBER } = Errors;

function sent(sequence: number, { epoch = 0, id = 7 } = {}): Buffer {
  const records = [{ key: null, value: Buffer.from('x'), headers: [], timestamp: 0 as never }];
  return encodeBatch({ records, producerId: id as ProducerId, producerEpoch: epoch, baseSequence: sequence });
}

test.each([
  ['by id', 13],
  ['by name', 12],
])('a batch for a topic that the broker has not heard of yet is not overtaken, sent %s', (_, version) => {
  const cluster = new BrokerCluster();
  const client = cluster.broker().connect();
  const produce = (sequence: number) => {
    const topic = version === 13 ? { topicId: WEB } : { name: 'web' };
    const topicData = [{ ...topic, partitionData: [{ index: 0, records: sent(sequence) }] }];
    const { responses } = client.call('produce', { acks: -1, timeoutMs: 1000, topicData }, version);
    return responses[0]!.partitionResponses[0]!.errorCode;
  };
  expect(produce(0)).not.toBe(NONE);
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
  expect([produce(1), produce(0), produce(1)]).toEqual([OUT_OF_ORDER_SEQUENCE_NUMBER, NONE, NONE]);
});

test('a live follower stays where the lag time is shorter than replica.fetch.wait.max.ms', () => {
  const cluster = new BrokerCluster({ brokers: 2, configuration: { 'replica.lag.time.max.ms': 400 } });
  cluster.createTopic({ id: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId, name: 'web', replicas: [1, 2] });
  cluster.run(10_000);
  expect(cluster.broker(1).broker.replicas.counts().isrShrinks).toBe(0);
});

test('a follower keeps its stream however short replica.fetch.wait.max.ms is', () => {
  const cluster = new BrokerCluster({ brokers: 2, configuration: { 'replica.fetch.wait.max.ms': 0 } });
  cluster.createTopic({ id: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId, name: 'web', replicas: [1, 2] });
  const connected = vi.spyOn(cluster.world, 'connect');
  cluster.run(5000);
  expect(connected).not.toHaveBeenCalled();
});
