import { Errors, type TopicId } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { AclResource, Operation } from '@moldau/security';
import { describe, expect, test } from 'vitest';
import { AuthorizingCluster } from '../../testing/authorizing-cluster.ts';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { fetchRequest, produceRequest } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

function filled(configs = {}) {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2], configs });
  const client = cluster.broker(1).connect();
  for (const value of ['a', 'b', 'c']) client.call('produce', produceRequest(WEB, [value]));
  const remove = (offset: number, partitionIndex = 0) => {
    const topics = [{ name: 'web', partitions: [{ partitionIndex, offset }] }];
    return client.call('deleteRecords', { topics, timeoutMs: 500 }).topics[0]!.partitions[0];
  };
  return { cluster, client, remove };
}

describe('deleteRecords', () => {
  test('responds when all in-sync replicas have deleted the records', () => {
    const { cluster, client, remove } = filled();
    expect(remove(2)).toEqual({ partitionIndex: 0, errorCode: Errors.NONE, lowWatermark: 2 });
    expect([1, 2].map((id) => cluster.broker(id).log(WEB).values)).toEqual([['c@1'], ['c@1']]);
    const [partition] = client.call('fetch', fetchRequest(WEB, 0)).responses[0]!.partitions;
    expect(partition).toMatchObject({ errorCode: Errors.OFFSET_OUT_OF_RANGE, logStartOffset: -1 });
  });

  test('-1 deletes up to the high watermark, and an offset that is already deleted is no error', () => {
    const { remove } = filled();
    expect(remove(-1)).toMatchObject({ errorCode: Errors.NONE, lowWatermark: 3 });
    expect(remove(1)).toMatchObject({ errorCode: Errors.NONE, lowWatermark: 3 });
  });

  test('uses the last entry for a duplicate partition', () => {
    const { cluster, client } = filled();
    const below = (offset: number) => ({ name: 'web', partitions: [{ partitionIndex: 0, offset }] });
    const { topics } = client.call('deleteRecords', { topics: [3, 9, 1].map(below), timeoutMs: 500 });
    expect(topics).toMatchObject([{ name: 'web', partitions: [{ errorCode: Errors.NONE, lowWatermark: 1 }] }]);
    expect(cluster.broker(1).log(WEB).startOffset).toBe(1);
  });

  test('times out on a replica that does not respond', () => {
    const { cluster, remove } = filled();
    cluster.broker(2).node.paused = true;
    expect(remove(1)).toMatchObject({ errorCode: Errors.REQUEST_TIMED_OUT });
  });

  test('inside a batch does not keep a diverged replica from rejoining', () => {
    const { cluster, client } = filled({ 'min.insync.replicas': '1' });
    cluster.broker(2).node.paused = true;
    for (const lost of ['d', 'e']) client.call('produce', produceRequest(WEB, [lost], { acks: 1 }));
    cluster.broker(1).node.paused = true;
    cluster.broker(2).node.paused = false;
    cluster.elect(WEB, 0, 2);
    const other = cluster.broker(2).connect();
    other.call('produce', produceRequest(WEB, ['f', 'g', 'h'], { timeoutMs: 50_000 }));
    const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, offset: 5 }] }];
    other.call('deleteRecords', { topics, timeoutMs: 500 });
    cluster.broker(1).node.paused = false;
    cluster.run(1000);
    expect(cluster.broker(1).log(WEB).values).toEqual(['f@2', 'g@2', 'h@2']);
  });

  test('rejects uncommitted offsets, partitions that it does not lead, and compacted topics', () => {
    const { remove } = filled();
    expect(remove(4)!.errorCode).toBe(Errors.OFFSET_OUT_OF_RANGE);
    expect(remove(-2)!.errorCode).toBe(Errors.OFFSET_OUT_OF_RANGE);
    expect(remove(1, 7)!.errorCode).toBe(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    expect(filled({ 'cleanup.policy': 'compact' }).remove(1)!.errorCode).toBe(Errors.POLICY_VIOLATION);
  });
});

test('DeleteRecords over gRPC needs Delete on each topic', () => {
  const cluster = new AuthorizingCluster();
  cluster.allow(Operation.WRITE, AclResource.TOPIC, '*');
  cluster.allow(Operation.DELETE, AclResource.TOPIC, 'pay');
  cluster
    .broker()
    .connect()
    .call('produce', produceRequest(WEB, ['a']));
  const partitions = ['web', 'pay'].map((topic) => ({ topic, partition: 0, offset: -1 }));
  expect(cluster.broker().call(methods.Admin.DeleteRecords, { partitions, timeoutMs: 500 }).partitions).toEqual([
    { topic: 'web', partition: 0, error: Errors.TOPIC_AUTHORIZATION_FAILED, logStartOffset: -1 },
    { topic: 'pay', partition: 0, error: Errors.NONE, logStartOffset: 0 },
  ]);
  expect(cluster.broker().log(WEB).values).toHaveLength(1);
});
