import { Errors, type ProducerId, type Timestamp, type TopicId } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import { encodeBatch } from '@moldau/records';
import type { ReplicaLog } from '@moldau/replication';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { batchOf, produceRequest } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const MiB = 1024 * 1024;

/** In virtual time, each batch takes 10 ms to inspect and decompresses to `bytes`. test/integration/limits has the real costs. */
function brokerWithSlowBatches(bytes: number) {
  const cluster = new BrokerCluster();
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
  const log: ReplicaLog = cluster.broker().log(WEB);
  log.inspect = (stored, meter) => {
    cluster.world.now += 10;
    if (meter.bytes >= 128 * MiB) return { error: Errors.REQUEST_TIMED_OUT, message: 'over the budget' };
    meter.bytes += bytes;
    return { stored, summary: { newest: 0 as Timestamp, oldest: 0 as Timestamp, withoutKey: 0 } };
  };
  return { cluster, log };
}

function requestWith(batches: readonly Buffer[]) {
  const partitionData = batches.map((records) => ({ index: 0, records }));
  return { acks: 1, timeoutMs: 1000, topicData: [{ topicId: WEB, partitionData }] };
}

const outcomesOf = (response: unknown) => (response as ResponseOf<'produce'>).responses[0]!.partitionResponses;

test('other clients are served between the batches of a request, and the same client waits', () => {
  const { cluster, log } = brokerWithSlowBatches(MiB);
  const [producer, other] = [cluster.broker().connect(), cluster.broker().connect()];
  producer.send('produce', requestWith(Array.from({ length: 100 }, () => batchOf(['first']))));
  producer.send('produce', produceRequest(WEB, ['second']));
  cluster.run(20);
  other.call('metadata', { topics: [] });
  expect(log.endOffset).toBe(0);
  cluster.run(2000);
  const offsets = producer
    .responses()
    .flatMap(({ response }) => outcomesOf(response).map(({ baseOffset }) => baseOffset));
  expect(offsets).toEqual(Array.from({ length: 101 }, (_, offset) => offset));
});

test('batches beyond the budget are rejected, are not overtaken, and are accepted when they come again', () => {
  const { cluster } = brokerWithSlowBatches(128 * MiB);
  const client = cluster.broker().connect();
  const records = [{ timestamp: 0 as Timestamp, value: null }];
  const numbered = (baseSequence: number) =>
    encodeBatch({ records, producerId: 7 as ProducerId, producerEpoch: 0, baseSequence });
  const errorsOf = (...batches: Buffer[]) =>
    outcomesOf(client.call('produce', requestWith(batches))).map(({ errorCode }) => errorCode);
  expect(errorsOf(batchOf(['a']), numbered(0))).toEqual([Errors.NONE, Errors.REQUEST_TIMED_OUT]);
  expect(errorsOf(numbered(1))).toEqual([Errors.OUT_OF_ORDER_SEQUENCE_NUMBER]);
  expect(errorsOf(numbered(0))).toEqual([Errors.NONE]);
});
