import { shardOf } from '@moldau/coordinator';
import { Errors, type NodeId, type TopicId } from '@moldau/core';
import { changeToRecord } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import type { KafkaClient } from '../../testing/kafka-client.ts';
import { OFFSETS_TOPIC } from './group-coordinator.ts';

const web = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const offsets = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
const PARTITIONS = 4;
const partition = shardOf('billing', PARTITIONS);

function withGroups(brokers = 3): BrokerCluster {
  const cluster = new BrokerCluster({ brokers });
  const replicas = [1, 2, 3].slice(0, brokers);
  cluster.createTopic({ id: web, name: 'web', replicas: [1], partitions: 2 });
  cluster.createTopic({ id: offsets, name: OFFSETS_TOPIC, replicas, partitions: PARTITIONS });
  cluster.elect(offsets, partition, 1);
  cluster.run(100);
  return cluster;
}

function commit(client: KafkaClient, committedOffset: number): number {
  const partitions = [{ partitionIndex: 1, committedOffset, committedMetadata: 'note' }];
  const { topics } = client.call('offsetCommit', {
    groupId: 'billing',
    memberId: '',
    topics: [{ topicId: web, partitions }],
  });
  return topics[0]!.partitions[0]!.errorCode;
}

function fetched(client: KafkaClient): number | string {
  const groups = [{ groupId: 'billing', topics: [{ topicId: web, partitionIndexes: [1] }] }];
  const [group] = client.call('offsetFetch', { groups }).groups;
  return group!.errorCode === Errors.NONE
    ? group!.topics[0]!.partitions[0]!.committedOffset
    : `error ${group!.errorCode}`;
}

describe('committed offsets', () => {
  test('are kept by the leader of their partition, and by the next one', () => {
    const cluster = withGroups();
    const [first, second] = [cluster.broker(1).connect(), cluster.broker(2).connect()];
    const found = () =>
      second.call('findCoordinator', { keyType: 0, coordinatorKeys: ['billing'] }).coordinators[0]!.nodeId;
    expect(found()).toBe(1);
    expect([commit(first, 7), fetched(first)]).toEqual([Errors.NONE, 7]);
    expect([commit(second, 8), fetched(second)]).toEqual([Errors.NOT_COORDINATOR, `error ${Errors.NOT_COORDINATOR}`]);
    cluster.elect(offsets, partition, 2);
    cluster.run(100);
    expect([found(), fetched(second), commit(second, 9), fetched(second)]).toEqual([2, 7, Errors.NONE, 9]);
    expect(fetched(first)).toBe(`error ${Errors.NOT_COORDINATOR}`);
  });

  test('are returned only after all in-sync replicas have confirmed the leader', () => {
    const cluster = withGroups(2);
    const client = cluster.broker(1).connect();
    expect(commit(client, 7)).toBe(Errors.NONE);
    cluster.world.kill(cluster.broker(2).node);
    expect(fetched(client)).toBe(`error ${Errors.NOT_COORDINATOR}`);
  });

  test('are in a topic that no client writes to', () => {
    const client = withGroups(1).broker().connect();
    const topicData = [{ topicId: offsets, partitionData: [{ index: 0, records: Buffer.alloc(0) }] }];
    const { responses } = client.call('produce', { acks: 1, timeoutMs: 1_000, topicData });
    expect(responses[0]?.partitionResponses[0]?.errorCode).toBe(Errors.INVALID_TOPIC_EXCEPTION);
  });
});

describe('a deposed coordinator of a classic group', () => {
  const group = { groupId: 'billing', protocolType: 'consumer' };
  const protocols = [{ name: 'range', metadata: Buffer.alloc(0) }];
  const joinRequest = (memberId: string) => ({
    ...group,
    memberId,
    protocols,
    sessionTimeoutMs: 30_000,
    rebalanceTimeoutMs: 30_000,
  });
  const join = (client: KafkaClient, memberId: string) => client.call('joinGroup', joinRequest(memberId));
  const sync = (client: KafkaClient, memberId: string, generationId: number, owner?: string) => {
    const assignments = owner === undefined ? [] : [{ memberId: owner, assignment: Buffer.from('all') }];
    return client.call('syncGroup', { ...group, protocolName: 'range', memberId, generationId, assignments });
  };

  /** The follower owns everything in generation 1 at broker 1, and the leader in generation 2 at broker 2. */
  function depose(): { readonly stale: KafkaClient; readonly follower: string } {
    const cluster = withGroups();
    const [stale, current] = [cluster.broker(1).connect(), cluster.broker(2).connect()];
    const [leader, follower] = [join(stale, '').memberId, join(stale, '').memberId];
    const rebalance = (broker: number, generationId: number, owner: string) => {
      const client = cluster.broker(broker).connect();
      cluster.broker(broker).connect().send('joinGroup', joinRequest(leader));
      cluster.run(100);
      expect(join(client, follower)).toMatchObject({ errorCode: Errors.NONE, generationId, leader });
      expect(sync(client, leader, generationId, owner).errorCode).toBe(Errors.NONE);
    };
    rebalance(1, 1, follower);
    expect(join(stale, follower)).toMatchObject({ errorCode: Errors.NONE, generationId: 1 });
    expect(sync(stale, follower, 1).assignment).toEqual(Buffer.from('all'));

    cluster.broker(1).metadataLags = true;
    for (const id of [2, 3]) cluster.world.cut(cluster.broker(1).node, cluster.broker(id).node);
    const change = { isr: [2, 3] as NodeId[], leader: 2 as NodeId };
    cluster.controller.publish(changeToRecord(cluster.controller.image.partition(offsets, partition)!, change));
    cluster.run(300);
    rebalance(2, 2, leader);
    expect(sync(current, follower, 2)).toMatchObject({ errorCode: Errors.NONE, assignment: Buffer.alloc(0) });
    return { stale, follower };
  }

  test('does not return a member to a previous generation', () => {
    const { stale, follower } = depose();
    expect(join(stale, follower)).toMatchObject({ errorCode: Errors.NOT_COORDINATOR, generationId: -1 });
  });

  test('does not return an assignment that another member has taken over', () => {
    const { stale, follower } = depose();
    expect(sync(stale, follower, 1)).toMatchObject({ errorCode: Errors.NOT_COORDINATOR, assignment: Buffer.alloc(0) });
  });
});
