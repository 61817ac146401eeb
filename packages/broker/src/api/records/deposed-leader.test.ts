import { Errors, type NodeId, type ProducerId, type Timestamp, type TopicId } from '@moldau/core';
import { changeToRecord } from '@moldau/metadata';
import { encodeBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import type { KafkaClient } from '../../testing/kafka-client.ts';
import { fetchRequest, produceRequest } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const { NONE, NOT_LEADER_OR_FOLLOWER, OFFSET_OUT_OF_RANGE, OUT_OF_ORDER_SEQUENCE_NUMBER } = Errors;

/** Broker 1 leads in epoch 2. The log holds two records of epoch 1. */
function start(): { readonly cluster: BrokerCluster; readonly client: KafkaClient } {
  const cluster = new BrokerCluster({ brokers: 3 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2, 3], configs: { 'min.insync.replicas': '2' } });
  const client = cluster.broker(1).connect();
  client.call('produce', produceRequest(WEB, ['a', 'b']));
  cluster.elect(WEB, 0, 1);
  cluster.run(300);
  return { cluster, client };
}

function change(cluster: BrokerCluster, isr: number[], leader?: number): void {
  const changed = { isr: isr as NodeId[], ...(leader !== undefined && { leader: leader as NodeId }) };
  cluster.controller.publish(changeToRecord(cluster.controller.image.partition(WEB, 0)!, changed));
  cluster.run(300);
}

/** Broker 1 loses its followers and receives no more metadata. Broker 2 takes over and commits two more records. */
function depose(cluster: BrokerCluster): void {
  cluster.broker(1).metadataLags = true;
  for (const id of [2, 3]) cluster.world.cut(cluster.broker(1).node, cluster.broker(id).node);
  change(cluster, [2, 3], 2);
  const { responses } = cluster
    .broker(2)
    .connect()
    .call('produce', produceRequest(WEB, ['c', 'd']));
  expect(responses[0]!.partitionResponses[0]).toMatchObject({ errorCode: NONE, baseOffset: 2 });
}

function fetch(client: KafkaClient, offset: number, lastFetchedEpoch = -1) {
  const request = fetchRequest(WEB, offset);
  const partitions = [{ ...request.topics[0]!.partitions[0]!, lastFetchedEpoch }];
  return client.call('fetch', { ...request, topics: [{ topicId: WEB, partitions }] }).responses[0]!.partitions[0]!;
}

function listOffset(client: KafkaClient, timestamp: number) {
  const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, timestamp }] }];
  return client.call('listOffsets', { replicaId: -1, topics }).topics[0]!.partitions[0]!;
}

function endOfEpoch(client: KafkaClient, leaderEpoch: number) {
  const topics = [{ topic: 'web', partitions: [{ partition: 0, leaderEpoch }] }];
  return client.call('offsetForLeaderEpoch', { topics }).topics[0]!.partitions[0]!;
}

function deleteRecords(client: KafkaClient, offset: number) {
  const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, offset }] }];
  return client.call('deleteRecords', { topics, timeoutMs: 100 }).topics[0]!.partitions[0]!;
}

/** Requests whose response depends on where the log ends, with the response of the real leader. */
const requests: [string, (client: KafkaClient) => object, object][] = [
  ['a fetch beyond its end', (client) => fetch(client, 4), { errorCode: OFFSET_OUT_OF_RANGE }],
  ['a fetch after a record of a newer epoch', (client) => fetch(client, 2, 3), { errorCode: OFFSET_OUT_OF_RANGE }],
  ['a diverging fetch', (client) => fetch(client, 3, 1), { divergingEpoch: { epoch: 1, endOffset: 2 } }],
  ['ListOffsets for the latest offset', (client) => listOffset(client, -1), { errorCode: NONE, offset: 2 }],
  ['ListOffsets for the largest timestamp', (client) => listOffset(client, -3), { errorCode: NONE }],
  ['ListOffsets for a later timestamp', (client) => listOffset(client, 5), { errorCode: NONE, offset: -1 }],
  ['OffsetForLeaderEpoch for an older epoch', (client) => endOfEpoch(client, 1), { errorCode: NONE, endOffset: 2 }],
  ['OffsetForLeaderEpoch for a newer epoch', (client) => endOfEpoch(client, 3), { errorCode: NONE, endOffset: -1 }],
  ['DeleteRecords beyond its end', (client) => deleteRecords(client, 4), { errorCode: OFFSET_OUT_OF_RANGE }],
];

describe.each([
  ['reaches the controller', true, [1, 2, 3]],
  ['is cut off from the controller', false, [1, 2, 3]],
  ['was the last in-sync replica', false, [1]],
])('a deposed leader that %s', (_, reachesController, isr) => {
  const { cluster, client } = start();
  for (const id of [2, 3]) cluster.world.cut(cluster.broker(1).node, cluster.broker(id).node);
  change(cluster, isr);
  if (!reachesController) cluster.world.cut(cluster.broker(1).node, cluster.controller.node);
  depose(cluster);
  const { clock } = cluster.broker(1).node;

  test.each(requests)('rejects %s within about a second', (_, send) => {
    const sentAt = clock.now();
    expect(send(client)).toMatchObject({ errorCode: NOT_LEADER_OR_FOLLOWER });
    expect(clock.now() - sentAt).toBeLessThan(1100);
  });

  test('does not name itself as the leader', () => {
    expect(fetch(client, 4)).toMatchObject({ errorCode: NOT_LEADER_OR_FOLLOWER, currentLeader: { leaderId: -1 } });
  });

  test('still serves the records that it has', () => {
    expect(fetch(client, 0)).toMatchObject({ errorCode: NONE, highWatermark: 2 });
    for (const timestamp of [-2, 0])
      expect(listOffset(client, timestamp)).toMatchObject({ errorCode: NONE, offset: 0 });
  });

  test('deletes no records', () => {
    expect(deleteRecords(client, -1).errorCode).toBe(NOT_LEADER_OR_FOLLOWER);
    expect(cluster.broker(1).log(WEB).startOffset).toBe(0);
  });
});

describe.each<[string, (cluster: BrokerCluster) => void]>([
  ['is healthy', () => {}],
  ['has no controller', (cluster) => cluster.world.cut(cluster.broker(1).node, cluster.controller.node)],
  ['has a dead follower in the ISR', (cluster) => cluster.world.kill(cluster.broker(3).node)],
  [
    'is below min.insync.replicas',
    (cluster) => {
      for (const id of [2, 3]) cluster.world.kill(cluster.broker(id).node);
      change(cluster, [1]);
    },
  ],
])('a leader that %s', (_, impair) => {
  const { cluster, client } = start();
  impair(cluster);
  const { clock } = cluster.broker(1).node;

  test.each(requests)('responds to %s within a few round trips', (_, send, response) => {
    const sentAt = clock.now();
    expect(send(client)).toMatchObject(response);
    expect(clock.now() - sentAt).toBeLessThanOrEqual(15);
  });
});

test('the controller confirms a leader whose follower is connected but does not respond', () => {
  const { cluster, client } = start();
  cluster.broker(1).broker.replicas.sessions.get(3 as NodeId)!.probe = () => {};
  expect(listOffset(client, -1)).toMatchObject({ errorCode: NONE, offset: 2 });
});

test('a consumer can validate a committed position of an older epoch while nothing confirms the leader', () => {
  const { cluster, client } = start();
  client.call('produce', produceRequest(WEB, ['c']));
  for (const id of [2, 3]) cluster.world.kill(cluster.broker(id).node);
  cluster.world.cut(cluster.broker(1).node, cluster.controller.node);
  expect(listOffset(client, -1).errorCode).toBe(NOT_LEADER_OR_FOLLOWER);
  expect(endOfEpoch(client, 1)).toMatchObject({ errorCode: NONE, leaderEpoch: 1, endOffset: 2 });
});

function produce(client: KafkaClient, baseSequence: number, timeoutMs = 5000) {
  const records = encodeBatch({
    records: [{ timestamp: 0 as Timestamp, value: Buffer.from('x') }],
    producerId: 7 as ProducerId,
    producerEpoch: 0,
    baseSequence,
  });
  const topicData = [{ topicId: WEB, name: '', partitionData: [{ index: 0, records }] }];
  return client.call('produce', { acks: -1, timeoutMs, topicData }).responses[0]!.partitionResponses[0]!.errorCode;
}

describe('a batch with a gap in its sequence numbers', () => {
  test('is rejected as out of order by the real leader', () => {
    const { cluster, client } = start();
    cluster.broker(1).log(WEB).checksSequences = true;
    expect([produce(client, 0), produce(client, 2)]).toEqual([NONE, OUT_OF_ORDER_SEQUENCE_NUMBER]);
  });

  test('is not rejected as out of order by a deposed leader, because the producer would write it again', () => {
    const { cluster, client } = start();
    cluster.broker(1).log(WEB).checksSequences = true;
    const successor = cluster.broker(2).connect();
    expect(produce(client, 0)).toBe(NONE);
    cluster.broker(1).metadataLags = true;
    for (const id of [2, 3]) cluster.world.cut(cluster.broker(1).node, cluster.broker(id).node);
    change(cluster, [2, 3], 2);
    expect([produce(successor, 1), produce(successor, 2)]).toEqual([NONE, NONE]);
    expect(produce(client, 2)).toBe(NOT_LEADER_OR_FOLLOWER);
  });
});

describe.each([
  'MESSAGE_TOO_LARGE',
  'RECORD_LIST_TOO_LARGE',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'INVALID_PRODUCER_EPOCH',
] as const)('the rejection %s of an idempotent batch', (name) => {
  test('is sent by the real leader', () => {
    const { cluster, client } = start();
    cluster.broker(1).log(WEB).rejection = { error: Errors[name] };
    expect(produce(client, 0)).toBe(Errors[name]);
  });

  test('is not sent by a deposed leader, whose successor may have appended the batch', () => {
    const { cluster, client } = start();
    cluster.broker(1).log(WEB).rejection = { error: Errors[name] };
    depose(cluster);
    expect(produce(cluster.broker(2).connect(), 0)).toBe(NONE);
    expect(produce(client, 0)).toBe(NOT_LEADER_OR_FOLLOWER);
  });
});

describe('a batch that only the previous leader has', () => {
  /** Broker 1 appends it and loses its peers. Broker 2 takes over while broker 1 is still in the ISR. */
  function startWithUncommittedBatch() {
    const { cluster, client } = start();
    for (const id of [2, 3]) cluster.world.cut(cluster.broker(1).node, cluster.broker(id).node);
    expect(produce(client, 0, 100)).toBe(Errors.REQUEST_TIMED_OUT);
    change(cluster, [1, 2, 3], 2);
    cluster.broker(2).log(WEB).rejection = { error: Errors.MESSAGE_TOO_LARGE };
    return { cluster, client, successor: cluster.broker(2).connect() };
  }

  test('is not rejected while that broker can be elected again and commit it', () => {
    const { cluster, client, successor } = startWithUncommittedBatch();
    const error = produce(successor, 0);
    change(cluster, [1, 2, 3], 1);
    cluster.world.heal();
    cluster.run(2000);
    expect(listOffset(client, -1)).toMatchObject({ errorCode: NONE, offset: 3 });
    expect(error).toBe(NOT_LEADER_OR_FOLLOWER);
  });

  test('is rejected once that broker has truncated it', () => {
    const { cluster, successor } = startWithUncommittedBatch();
    cluster.world.heal();
    cluster.run(2000);
    expect(cluster.broker(1).log(WEB).endOffset).toBe(2);
    expect(produce(successor, 0)).toBe(Errors.MESSAGE_TOO_LARGE);
  });

  test('is rejected once that broker has left the ISR, although only the controller confirms the leadership', () => {
    const { cluster, successor } = startWithUncommittedBatch();
    change(cluster, [2, 3]);
    cluster.world.cut(cluster.broker(2).node, cluster.broker(3).node);
    expect(produce(successor, 0)).toBe(Errors.MESSAGE_TOO_LARGE);
  });
});
