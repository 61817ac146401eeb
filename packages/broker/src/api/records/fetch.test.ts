import { Errors, type NodeId, type Offset, type TopicId, ZERO_UUID } from '@moldau/core';
import { changeToRecord } from '@moldau/metadata';
import { decodeBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { batchOf, fetchRequest, produceRequest } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

function cluster({ brokers = 1 } = {}) {
  const made = new BrokerCluster({ brokers });
  const replicas = Array.from({ length: brokers }, (_, i) => i + 1);
  made.createTopic({ id: WEB, name: 'web', replicas, partitions: 2 });
  return made;
}

describe('fetch', () => {
  test('returns the records below the high watermark', () => {
    const client = cluster().broker().connect();
    client.call('produce', produceRequest(WEB, ['a', 'b']));
    const { responses, sessionId } = client.call('fetch', fetchRequest(WEB, 0));
    const [partition] = responses[0]!.partitions;
    expect(partition).toMatchObject({ errorCode: 0, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0 });
    expect(decodeBatch(partition!.records!).map(({ value }) => String(value))).toEqual(['a', 'b']);
    expect(sessionId).toBe(0);
  });

  test('returns records of earlier leader epochs to a consumer that sends the current epoch', () => {
    const made = cluster();
    const client = made.broker().connect();
    client.call('produce', produceRequest(WEB, ['a']));
    client.call('produce', produceRequest(WEB, ['b']));
    made.elect(WEB, 0, 1);
    const { topics, ...request } = fetchRequest(WEB, 1);
    const partitions = [{ ...topics[0]!.partitions[0]!, currentLeaderEpoch: 2, lastFetchedEpoch: 2 }];
    const { responses } = client.call('fetch', { ...request, topics: [{ ...topics[0]!, partitions }] });
    const [{ divergingEpoch, records }] = responses[0]!.partitions as [(typeof responses)[0]['partitions'][0]];
    expect(divergingEpoch.epoch).toBe(-1);
    expect(decodeBatch(records!).map(({ value }) => String(value))).toEqual(['b']);
  });

  test('completes a long poll as soon as the high watermark advances', () => {
    const made = cluster({ brokers: 2 });
    const client = made.broker(1).connect();
    client.send('fetch', fetchRequest(WEB, 0, { maxWaitMs: 10_000 }));
    made.run(100);
    made.broker(2).log(WEB).held = true;
    const producer = made.broker(1).connect();
    producer.send('produce', produceRequest(WEB, ['a']));
    made.run(200);
    expect(client.responses()).toEqual([]);
    made.broker(2).log(WEB).release();
    while (made.broker(1).log(WEB).highWatermark === 0) made.run(1);
    made.run(0);
    expect(client.responses()).toHaveLength(1);
    expect(producer.responses()).toHaveLength(1);
  });

  const one = batchOf(['a']).length;
  test.each([
    ['no partition is requested', { topics: [] }, 0, 0],
    ['nothing more fits into the response', { minBytes: 10 * one, maxBytes: one }, 1e6, one],
    ['a partition has more than it may give', { minBytes: 2.5 * one }, 2.5 * one, 2 * one],
    ['there is as much as wanted', { minBytes: 3 * one }, 1e6, 3 * one],
  ])('responds at once when %s', (_, change, partitionMaxBytes, bytes) => {
    const made = cluster();
    const client = made.broker().connect();
    for (const value of ['a', 'b', 'c']) client.call('produce', produceRequest(WEB, [value]));
    const request = fetchRequest(WEB, 0, { maxWaitMs: 30_000 });
    const [topic] = request.topics;
    const topics = [{ ...topic!, partitions: [{ ...topic!.partitions[0]!, partitionMaxBytes }] }];
    const start = made.world.now;
    const { responses } = client.call('fetch', { ...request, topics, ...change });
    expect(made.world.now - start).toBeLessThan(100);
    expect(responses[0]?.partitions[0]?.records?.length ?? 0).toBe(bytes);
  });

  test('waits for minBytes if that much can arrive', () => {
    const made = cluster();
    const client = made.broker().connect();
    client.call('produce', produceRequest(WEB, ['a']));
    const start = made.world.now;
    const request = { ...fetchRequest(WEB, 0, { maxWaitMs: 1000 }), minBytes: 2 * one };
    expect(client.call('fetch', request).responses[0]!.partitions[0]!.records).toHaveLength(one);
    expect(made.world.now - start).toBeGreaterThanOrEqual(1000);
  });

  test('in a session completes a long poll with only the partition that changed (KIP-227)', () => {
    const made = cluster();
    const client = made.broker().connect();
    const both = [0, 1].map((partition) => fetchRequest(WEB, 0, { partition }).topics[0]!);
    const { sessionId, responses } = client.call('fetch', { ...fetchRequest(WEB, 0), topics: both, sessionEpoch: 0 });
    expect([sessionId > 0, responses[0]!.partitions.length]).toEqual([true, 2]);
    const next = { ...fetchRequest(WEB, 0, { maxWaitMs: 10_000 }), topics: [], sessionId };
    client.send('fetch', { ...next, sessionEpoch: 1 });
    made.run(1000);
    expect(client.responses()).toHaveLength(1);
    made
      .broker()
      .connect()
      .call('produce', produceRequest(WEB, ['a'], { partition: 1 }));
    const { response } = client.responses()[1]!;
    expect(response).toMatchObject({
      sessionId,
      responses: [{ partitions: [{ partitionIndex: 1, highWatermark: 1 }] }],
    });
    const readOn = fetchRequest(WEB, 1, { partition: 1, maxWaitMs: 50 });
    expect(client.call('fetch', { ...readOn, sessionId, sessionEpoch: 2 }).responses).toEqual([]);
  });

  test('rejects unknown and mismatched sessions', () => {
    const client = cluster().broker().connect();
    const send = (sessionId: number, sessionEpoch: number, version = 18) => {
      const request = fetchRequest(WEB, 0, version < 13 ? { name: 'web' } : {});
      return client.call('fetch', { ...request, sessionId, sessionEpoch }, version);
    };
    expect(send(5, 3)).toMatchObject({ errorCode: Errors.FETCH_SESSION_ID_NOT_FOUND, sessionId: 0, responses: [] });
    const { sessionId } = send(0, 0);
    expect(send(sessionId, 2).errorCode).toBe(Errors.INVALID_FETCH_SESSION_EPOCH);
    expect(send(sessionId, 1, 12).errorCode).toBe(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
    expect(send(sessionId, 1)).toMatchObject({ errorCode: Errors.NONE, sessionId });
    expect(send(sessionId, -1)).toMatchObject({ errorCode: Errors.NONE, sessionId: 0, responses: [{}] });
    expect(send(sessionId, 2).errorCode).toBe(Errors.FETCH_SESSION_ID_NOT_FOUND);
  });

  test('reads a partition once, however often it is named', () => {
    const client = cluster().broker().connect();
    client.call('produce', produceRequest(WEB, ['a']));
    const topics = [0, 9, 1].flatMap((offset) => fetchRequest(WEB, offset).topics);
    const { responses } = client.call('fetch', { ...fetchRequest(WEB, 0), topics });
    expect(responses.map(({ partitions }) => partitions.map(({ records }) => records!.length))).toEqual([[0]]);
  });

  test('returns the current leader with the error (KIP-951)', () => {
    const client = cluster({ brokers: 2 }).broker(1).connect();
    const { topics, ...request } = fetchRequest(WEB, 0, { partition: 1 });
    const partitions = [{ ...topics[0]!.partitions[0]!, currentLeaderEpoch: 0 }];
    const modified = { ...request, topics: [{ ...topics[0]!, partitions }] };
    const { responses, nodeEndpoints } = client.call('fetch', modified);
    expect(responses[0]!.partitions[0]).toMatchObject({
      errorCode: Errors.FENCED_LEADER_EPOCH,
      currentLeader: { leaderId: 2, leaderEpoch: 1 },
    });
    expect(nodeEndpoints).toMatchObject([{ nodeId: 2, port: 9093 }]);
    const old = client.call('fetch', fetchRequest(WEB, 0, { partition: 1, name: 'web' }), 10);
    expect(old.responses[0]!.partitions[0]!.errorCode).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
  });

  test.each([
    ['an offset beyond the end', { fetchOffset: 9 }, Errors.OFFSET_OUT_OF_RANGE],
    ['an offset below 0', { fetchOffset: -1 }, Errors.OFFSET_OUT_OF_RANGE],
    ['a reader of an epoch to come', { lastFetchedEpoch: 9 }, Errors.OFFSET_OUT_OF_RANGE],
    ['an older leader epoch', { currentLeaderEpoch: 0 }, Errors.FENCED_LEADER_EPOCH],
    ['a newer leader epoch', { currentLeaderEpoch: 9 }, Errors.UNKNOWN_LEADER_EPOCH],
  ])('rejects %s at once', (_, change, errorCode) => {
    const request = fetchRequest(WEB, 0, { maxWaitMs: 30_000 });
    const [topic] = request.topics;
    const modified = { ...request, topics: [{ ...topic!, partitions: [{ ...topic!.partitions[0]!, ...change }] }] };
    expect(cluster().broker().connect().call('fetch', modified).responses[0]!.partitions[0]!.errorCode).toBe(errorCode);
  });
});

test('returns UNKNOWN_TOPIC_ID for a missing id in versions that use topic ids', () => {
  const client = cluster().broker().connect();
  const codes = [12, 13].map(
    (version) => client.call('fetch', fetchRequest(ZERO_UUID, 0), version).responses[0]!.partitions[0]!.errorCode,
  );
  expect(codes).toEqual([Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_ID]);
});

test('rejects a client without zstd support if the topic uses zstd (KIP-110)', () => {
  const made = new BrokerCluster();
  made.createTopic({ id: WEB, name: 'web', replicas: [1], configs: { 'compression.type': 'zstd' } });
  const codes = [9, 10].map((version) => {
    const request = fetchRequest(WEB, 0, { name: 'web', maxWaitMs: 0 });
    return made.broker().connect().call('fetch', request, version).responses[0]!.partitions[0]!.errorCode;
  });
  expect(codes).toEqual([Errors.UNSUPPORTED_COMPRESSION_TYPE, Errors.NONE]);
});

test('is served by any replica up to its high watermark, in versions that allow it (KIP-392)', () => {
  const made = cluster({ brokers: 3 });
  const read = (broker: number, version: number, rackId = '') => {
    const request = { ...fetchRequest(WEB, 0, version < 13 ? { name: 'web' } : {}), rackId };
    const { responses } = made.broker(broker).connect().call('fetch', request, version);
    const { errorCode, records } = responses[0]!.partitions[0]!;
    return errorCode || decodeBatch(records!).map(({ value }) => String(value));
  };
  made
    .broker(1)
    .connect()
    .call('produce', produceRequest(WEB, ['a']));
  made.run(100);
  made.broker(3).log(WEB).held = true;
  made
    .broker(1)
    .connect()
    .send('produce', produceRequest(WEB, ['b']));
  made.run(100);
  expect(made.broker(2).log(WEB).values).toEqual(['a@1', 'b@1']);
  for (const broker of [1, 2, 3])
    for (const version of [11, 18]) expect([read(broker, version), read(broker, version, 'a')]).toEqual([['a'], ['a']]);
  expect([1, 2, 3].map((broker) => read(broker, 10))).toEqual([['a'], 6, 6]);
});

describe('a consumer in a rack (KIP-392)', () => {
  const selector = 'org.apache.kafka.common.replica.RackAwareReplicaSelector';

  function racks(configuration: Parameters<BrokerCluster['add']>[1] = { 'replica.selector.class': selector }) {
    const made = new BrokerCluster({ brokers: 0 });
    for (const [i, rack] of ['a', 'b', 'b'].entries()) made.add(i + 1, { ...configuration, 'broker.rack': rack });
    made.run(200);
    made.createTopic({ id: WEB, name: 'web', replicas: [1, 2, 3] });
    made
      .broker(1)
      .connect()
      .call('produce', produceRequest(WEB, ['a', 'b']));
    made.run(100);
    const read = (broker: number, rackId: string, offset = 0, sessionEpoch = -1) => {
      const request = { ...fetchRequest(WEB, offset), rackId, sessionEpoch };
      const { errorCode, preferredReadReplica, records } = made.broker(broker).connect().call('fetch', request)
        .responses[0]!.partitions[0]!;
      return { errorCode, preferredReadReplica, bytes: records?.length ?? 0 };
    };
    return { made, read };
  }

  test('is sent to the replica there, with and without a session, and reads what is committed from it', () => {
    const { made, read } = racks();
    const elsewhere = { errorCode: Errors.NONE, preferredReadReplica: 2, bytes: 0 };
    expect([read(1, 'b'), read(1, 'b', 0, 0)]).toEqual([elsewhere, elsewhere]);
    for (const rack of ['', 'a', 'nowhere']) expect(read(1, rack)).toMatchObject({ preferredReadReplica: -1 });
    expect(read(2, 'b')).toEqual(read(1, 'a'));
    expect(read(2, 'b').bytes).toBeGreaterThan(0);
    expect(read(2, 'b', 3).errorCode).toBe(Errors.OFFSET_NOT_AVAILABLE);
    expect(read(1, 'b', 3).errorCode).toBe(Errors.OFFSET_OUT_OF_RANGE); // the leader decides that, not the follower

    const waiting = made.broker(2).connect();
    waiting.send('fetch', { ...fetchRequest(WEB, 2, { maxWaitMs: 10_000 }), rackId: 'b' });
    made.run(100);
    expect(waiting.responses()).toEqual([]);
    made
      .broker(1)
      .connect()
      .send('produce', produceRequest(WEB, ['c']));
    made.run(50);
    expect(waiting.responses()).toHaveLength(1);
  });

  test('stays with the leader for what the replicas there have deleted', () => {
    const { made, read } = racks();
    for (const id of [2, 3])
      made
        .broker(id)
        .log(WEB)
        .raiseStartOffset(1 as Offset);
    made.run(100);
    expect(read(1, 'b')).toMatchObject({ errorCode: Errors.NONE, preferredReadReplica: -1 });
  });

  test('stays with the leader when the replica there is out of sync or no selector is set', () => {
    const { made, read } = racks();
    made.broker(2).log(WEB).held = made.broker(3).log(WEB).held = true;
    made
      .broker(1)
      .connect()
      .send('produce', produceRequest(WEB, ['c']));
    made.run(5);
    const registration = made.controller.image.partition(WEB, 0)!;
    made.controller.publish(changeToRecord(registration, { isr: [1 as NodeId] }));
    made.run(5);
    expect(read(1, 'b').preferredReadReplica).toBe(-1);
    expect(racks({}).read(1, 'b').preferredReadReplica).toBe(-1);
  });
});
