import { type ProducerId, type Timestamp, type TopicId, ZERO_UUID } from '@moldau/core';
import { groupRecords } from '@moldau/kafka-protocol';
import { type MirrorTopic, mirrorTopicToRecord } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { GroupShardHarness } from '../testing/group-shard-harness.ts';

const DAY = 24 * 60 * 60 * 1000;

function setUp() {
  const harness = new GroupShardHarness();
  const topicId = harness.createTopic('t', 2);
  const copy = (offset: number, partition = 0) => {
    const offsets = [{ topicId, partition, offset, metadata: 'note', copiedInEpoch: 0 }];
    return harness.call('copyOffsets', { groupId: 'g', offsets, isProven: false }).stored[0];
  };
  const fetched = () => {
    const topics = [{ name: 't', topicId: ZERO_UUID, partitionIndexes: [0] }];
    const request = { groupId: 'g', memberId: null, memberEpoch: -1, requireStable: false, topics };
    return harness.call('offsetFetch', request).topics[0]!.partitions[0]!;
  };
  const setState = (state: MirrorTopic['state']) => {
    const topic = { topicId: topicId as TopicId, mirror: 'old', sourceName: 't', sourceTopicId: ZERO_UUID, state };
    harness.changeImage([mirrorTopicToRecord(topic)]);
  };
  return { harness, topicId, copy, fetched, setState };
}

test('a copied offset has no leader epoch, and follows the source in both directions, also after a failover', () => {
  const { harness, copy, fetched } = setUp();
  expect(copy(50)).toBe(true);
  expect(fetched()).toMatchObject({ committedOffset: 50, committedLeaderEpoch: -1, metadata: 'note' });
  harness.failOver();
  expect([copy(20), fetched().committedOffset]).toEqual([true, 20]);
});

test('an offset that was committed here is never replaced, even if it equals the copied one', () => {
  const { harness, copy, fetched } = setUp();
  copy(50);
  const topics = [{ name: 't', partitions: [{ partitionIndex: 0, committedOffset: 50, committedMetadata: '' }] }];
  harness.call('offsetCommit', { groupId: 'g', memberId: '', generationIdOrMemberEpoch: -1, topics });
  harness.failOver();
  expect([copy(20), copy(70), fetched().committedOffset]).toEqual([false, false, 50]);
  expect(copy(5, 1)).toBe(true);
});

test('a copy does not override the offset of an open transaction', () => {
  const { harness, topicId, copy, fetched } = setUp();
  const value = { offset: 80, metadata: '', commitTimestamp: 1 as Timestamp, topicId };
  harness.append(groupRecords.make('OffsetCommit', { group: 'g', topic: 't', partition: 0 }, value), 3 as ProducerId);
  expect(copy(20)).toBe(false);
  harness.endTransaction(3 as ProducerId, true);
  expect(fetched().committedOffset).toBe(80);
});

test('a group with members keeps its offsets', () => {
  const { harness, copy, fetched } = setUp();
  copy(50);
  const join = { groupId: 'g', memberId: 'm', memberEpoch: 0, rebalanceTimeoutMs: 1000, topicPartitions: [] };
  harness.call('consumerGroupHeartbeat', { ...join, subscribedTopicNames: ['t'] }, { version: 1 });
  expect([copy(50), copy(60), fetched().committedOffset]).toEqual([true, false, 50]);
});

test('an unchanged offset is written again only to keep it from expiring', () => {
  const { harness, copy, fetched } = setUp();
  for (let day = 0; day < 10; day++) {
    copy(50);
    harness.advance(DAY);
    expect(fetched().committedOffset).toBe(50);
  }
  expect(harness.records).toHaveLength(3);
});

test.each(['paused', 'mirroring'] as const)(
  'a copied offset stays while a topic that is %s gets no offsets, and expires only days after the promotion',
  (state) => {
    const { harness, copy, fetched, setState } = setUp();
    setState(state);
    copy(50);
    harness.advance(10 * DAY);
    harness.failOver();
    harness.advance(10 * DAY);
    setState('promoted');
    harness.advance(3 * DAY);
    expect(fetched().committedOffset).toBe(50);
    harness.advance(5 * DAY);
    expect(fetched().committedOffset).toBe(-1);
  },
);

test('a copied offset that the source no longer has expires while those of other groups arrive', () => {
  const { harness, topicId, copy, fetched, setState } = setUp();
  setState('mirroring');
  copy(50);
  const offsets = [{ topicId, partition: 0, offset: 1, metadata: '', copiedInEpoch: 0 }];
  for (let day = 0; day < 8; day++) {
    harness.call('copyOffsets', { groupId: 'other', offsets, isProven: false });
    harness.advance(DAY);
  }
  expect(fetched().committedOffset).toBe(-1);
});
