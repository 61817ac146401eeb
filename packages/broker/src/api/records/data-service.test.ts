import { Errors, type ProducerId, type Timestamp, type TopicId, uuidToBytes } from '@moldau/core';
import { decodeBatch, encodeBatch } from '@moldau/records';
import { ScenarioNode } from '@moldau/replication/testing';
import { type Method, messages, methods, openStream } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { batchOf } from '../../testing/requests.ts';

const { Data } = methods;
const { client } = messages;
const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

function clusterWithTopic(brokers = 1) {
  const cluster = new BrokerCluster({ brokers });
  cluster.createTopic({
    id: WEB,
    name: 'web',
    replicas: Array.from({ length: brokers }, (_, i) => i + 1),
    partitions: 2,
  });
  return cluster;
}

/** Opens a stream to broker 1 and records its responses and its end. */
function open<Request, Response>(cluster: BrokerCluster, method: Method<Request, Response>) {
  const responses: Response[] = [];
  const ends: string[] = [];
  const { transport } = new ScenarioNode(cluster.world, 'client');
  const stream = openStream(transport, cluster.broker(1).node.name, method, 'data', {
    message: (response) => responses.push(response),
    closed: ({ kind }) => ends.push(kind),
  });
  return { stream, responses, ends };
}

function produce(correlation: number, value: string, { acks = -1, partition = 0 } = {}) {
  const partitions = [{ topicId: uuidToBytes(WEB), partition, records: batchOf([value]) }];
  return { correlation, acks, timeoutMs: 1000, transactionalId: '', partitions };
}

function fetch(correlation: number, fetchOffset: number, maxWaitMs: number) {
  const partition = { partition: 0, fetchOffset, leaderEpoch: -1, lastFetchedEpoch: -1, maxBytes: 1_000_000 };
  const partitions = [{ ...partition, topicId: uuidToBytes(WEB) }];
  return client.FetchRequest.create({ correlation, maxWaitMs, minBytes: 1, maxBytes: 1_000_000, partitions });
}

describe('Data over gRPC', () => {
  test('produces and fetches records', () => {
    const cluster = clusterWithTopic(2);
    const produced = open(cluster, Data.Produce);
    produced.stream.send(produce(7, 'a'));
    cluster.run(50);
    expect(produced.responses).toMatchObject([{ correlation: 7, partitions: [{ error: 0, baseOffset: 0 }] }]);
    const fetched = open(cluster, Data.Fetch);
    fetched.stream.send(fetch(8, 0, 0));
    cluster.run(10);
    expect(fetched.responses).toMatchObject([{ correlation: 8, partitions: [{ error: 0, highWatermark: 1 }] }]);
    expect(decodeBatch(fetched.responses[0]!.partitions[0]!.records).map(({ value }) => String(value))).toEqual(['a']);
  });

  test('rejects a delayed first attempt of a batch whose retry was rejected, although the limit was raised', () => {
    const cluster = clusterWithTopic(2);
    const log = cluster.broker(1).log(WEB);
    const send = (producerEpoch: number, ...values: string[]) => {
      const { stream, responses } = open(cluster, Data.Produce);
      const records = encodeBatch({
        records: values.map((value) => ({ timestamp: 0 as Timestamp, value: Buffer.from(value) })),
        producerId: 7 as ProducerId,
        producerEpoch,
        baseSequence: 0,
      });
      stream.send({ ...produce(1, ''), partitions: [{ topicId: uuidToBytes(WEB), partition: 0, records }] });
      cluster.run(200);
      return responses[0]!.partitions[0]!;
    };
    const rejection = { error: Errors.MESSAGE_TOO_LARGE, message: 'a batch of 80 bytes is above max.message.bytes=70' };
    log.rejection = rejection;
    expect(send(0, 'a', 'b')).toMatchObject(rejection);
    log.rejection = undefined;
    expect(send(0, 'a', 'b')).toMatchObject(rejection);
    expect([send(1, 'a').error, log.endOffset]).toEqual([Errors.NONE, 1]);
  });

  test('names the new leader', () => {
    const cluster = clusterWithTopic(2);
    const { stream, responses } = open(cluster, Data.Produce);
    stream.send(produce(1, 'a', { partition: 1 }));
    cluster.run(10);
    expect(responses[0]!.partitions).toMatchObject([
      { error: Errors.NOT_LEADER_OR_FOLLOWER, leader: 2, leaderEpoch: 1 },
    ]);
  });

  test('responds to in-flight requests before it ends, but never to acks=0', () => {
    const cluster = clusterWithTopic();
    const { stream, responses, ends } = open(cluster, Data.Produce);
    stream.send(produce(1, 'a', { acks: 0 }));
    stream.send(produce(2, 'b'));
    stream.end();
    cluster.run(50);
    expect(responses.map(({ correlation }) => correlation)).toEqual([2]);
    expect(ends).toEqual(['ok']);
    const silent = open(cluster, Data.Produce);
    silent.stream.send(produce(3, 'c', { acks: 0 }));
    silent.stream.end();
    cluster.run(50);
    expect(silent.ends).toEqual(['ok']);
    expect(cluster.broker().log(WEB).values).toEqual(['a@1', 'b@1', 'c@1']);
  });

  test('aborts the stream when acks=0 reaches a broker that is not the leader, but not for an invalid record', () => {
    const cluster = clusterWithTopic(2);
    const { stream, responses, ends } = open(cluster, Data.Produce);
    const torn = { topicId: uuidToBytes(WEB), partition: 0, records: batchOf(['a']).subarray(0, 30) };
    stream.send({ correlation: 1, acks: 0, timeoutMs: 1000, transactionalId: '', partitions: [torn] });
    cluster.run(10);
    expect(ends).toEqual([]);
    stream.send(produce(2, 'a', { acks: 0, partition: 1 }));
    cluster.run(10);
    expect(ends).toEqual([expect.not.stringMatching('ok')]); // after a clean end the SDK would not look for the leader
    expect(responses).toEqual([]);
  });

  test('cancels the fetches of a disconnected client', () => {
    const cluster = clusterWithTopic();
    const { scheduler } = cluster.broker().broker;
    const waiting = scheduler.waiting;
    const { stream } = open(cluster, Data.Fetch);
    stream.send(fetch(1, 0, 30_000));
    cluster.run(10);
    expect(scheduler.waiting).toBe(waiting + 1);
    stream.cancel();
    cluster.run(10);
    expect(scheduler.waiting).toBe(waiting);
  });

  test('gives ids to idempotent producers', () => {
    const response = clusterWithTopic().broker().call(Data.InitProducerId, client.InitProducerIdRequest.create());
    expect(response).toMatchObject({ error: 0, producerId: 0, producerEpoch: 0 });
  });
});
