import { Errors, type NodeId, type TopicId } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import { changeToRecord } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';

type Cursor = ResponseOf<'describeTopicPartitions'>['nextCursor'];

const cluster = new BrokerCluster();
const ids = ['AAAAAAAAAAAAAAAAAAAACA', 'AAAAAAAAAAAAAAAAAAAADA', 'AAAAAAAAAAAAAAAAAAAAEA'] as TopicId[];
for (const [i, name] of ['c', 'a', 'b'].entries())
  cluster.createTopic({ id: ids[i]!, name, replicas: [1], partitions: i + 2 });
const client = cluster.broker().connect();

function send(names: string[], responsePartitionLimit: number, cursor: Cursor = null) {
  const topics = names.map((name) => ({ name }));
  const response = client.call('describeTopicPartitions', { topics, responsePartitionLimit, cursor });
  const found = response.topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex }) => `${name}${partitionIndex}`),
  );
  return { response, found, cursor: response.nextCursor };
}

describe('describeTopicPartitions', () => {
  const everything = ['a0', 'a1', 'a2', 'b0', 'b1', 'b2', 'b3', 'c0', 'c1'];

  test.each([1, 2, 3, 4, 7, 9, 100])('pages of %i show everything once', (limit) => {
    const seen: string[] = [];
    let cursor: Cursor = null;
    do {
      const page = send([], limit, cursor);
      expect(page.found.length).toBeLessThanOrEqual(limit);
      seen.push(...page.found);
      cursor = page.cursor;
    } while (cursor !== null);
    expect(seen).toEqual(everything);
  });

  test('shows eligible leader replicas (KIP-966)', () => {
    const { image } = cluster.controller;
    const change = { elr: [1 as NodeId], lastKnownElr: [1 as NodeId] };
    cluster.controller.publish(changeToRecord(image.partition(ids[0]!, 0)!, change));
    cluster.run(5);
    expect(send(['c'], 1).response.topics[0]!.partitions[0]).toMatchObject({
      leaderId: 1,
      eligibleLeaderReplicas: [1],
      lastKnownElr: [1],
    });
  });

  test('returns errors for missing topics', () => {
    const { topics } = send(['b', 'nonexistent', 'no/body'], 100).response;
    expect(topics.map(({ name, errorCode }) => [name, errorCode])).toEqual([
      ['b', Errors.NONE],
      ['no/body', Errors.INVALID_TOPIC_EXCEPTION],
      ['nonexistent', Errors.UNKNOWN_TOPIC_OR_PARTITION],
    ]);
  });
});
