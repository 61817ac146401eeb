import { Errors, type Offset, type ProducerId, type Uuid, ZERO_UUID } from '@moldau/core';
import { groupRecords } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { GroupShardHarness } from '../testing/group-shard-harness.ts';
import { OffsetStore } from './offset-store.ts';

const nonMember = { generationIdOrMemberEpoch: -1, memberId: '' };

function shardWithTopic(): GroupShardHarness {
  const harness = new GroupShardHarness();
  harness.createTopic('t', 3);
  return harness;
}

function commit(harness: GroupShardHarness, offsets: Record<number, number>, topic = 't', committedMetadata = '') {
  const partitions = Object.entries(offsets).map(([partition, committedOffset]) => ({
    partitionIndex: Number(partition),
    committedOffset,
    committedMetadata,
  }));
  const reply = harness.call('offsetCommit', { groupId: 'g', ...nonMember, topics: [{ name: topic, partitions }] });
  return reply.topics[0]!.partitions.map(({ errorCode }) => errorCode);
}

function fetch(harness: GroupShardHarness, partitionIndexes = [0, 1, 2], requireStable = false) {
  const topics = [{ name: 't', topicId: ZERO_UUID, partitionIndexes }];
  const request = { groupId: 'g', memberId: null, memberEpoch: -1, topics, requireStable };
  const { topics: fetched } = harness.call('offsetFetch', request);
  return fetched[0]!.partitions.map(({ committedOffset, errorCode }) =>
    errorCode === 0 ? committedOffset : -errorCode,
  );
}

test('offsets of a group without members can be fetched, also after a failover', () => {
  const harness = shardWithTopic();
  expect(fetch(harness)).toEqual([-1, -1, -1]);
  expect(commit(harness, { 0: 5, 2: 7 })).toEqual([0, 0]);
  expect(commit(harness, { 0: 6 })).toEqual([0]);
  expect(fetch(harness)).toEqual([6, -1, 7]);
  harness.failOver();
  expect(fetch(harness)).toEqual([6, -1, 7]);
});

test('each partition of a commit succeeds or fails independently', () => {
  const harness = shardWithTopic();
  expect(commit(harness, { 1: 5, 3: 5 })).toEqual([0, Errors.UNKNOWN_TOPIC_OR_PARTITION]);
  expect(commit(harness, { 0: 5 }, 't', 'x'.repeat(4097))).toEqual([Errors.OFFSET_METADATA_TOO_LARGE]);
  expect(commit(harness, { 0: 5 }, 'other')).toEqual([Errors.UNKNOWN_TOPIC_OR_PARTITION]);
  expect(fetch(harness)).toEqual([-1, 5, -1]);
});

test('an unknown partition is reported before an unknown member, as in Kafka', () => {
  const partitions = [0, 3].map((partitionIndex) => ({ partitionIndex, committedOffset: 5, committedMetadata: null }));
  const topics = ['t', 'other'].map((name) => ({ name, partitions }));
  const request = { groupId: 'g', memberId: 'stranger', generationIdOrMemberEpoch: 1, topics };
  const reply = shardWithTopic().call('offsetCommit', request, { version: 8 });
  expect(reply.topics.flatMap((topic) => topic.partitions.map(({ errorCode }) => errorCode))).toEqual([
    Errors.ILLEGAL_GENERATION,
    ...Array(3).fill(Errors.UNKNOWN_TOPIC_OR_PARTITION),
  ]);
});

test('topics are resolved by id when the request has ids', () => {
  const harness = shardWithTopic();
  const topicId = harness.image.topicNamed('t')!.id;
  const partitions = [{ partitionIndex: 0, committedOffset: 5, committedMetadata: null }];
  const topics = [topicId, 'AAAAAAAAAAAAAAAAAAAA9w' as Uuid].map((id) => ({ topicId: id, partitions }));
  const reply = harness.call('offsetCommit', { groupId: 'g', ...nonMember, topics }, { version: 10 });
  expect(reply.topics.map(({ partitions }) => partitions[0]!.errorCode)).toEqual([0, Errors.UNKNOWN_TOPIC_ID]);
  const overrides = { groupId: 'g', memberId: null, memberEpoch: -1, requireStable: false };
  const byId = topics.map(({ topicId }) => ({ name: '', topicId, partitionIndexes: [0] }));
  const fetched = harness.call('offsetFetch', { ...overrides, topics: byId }, { version: 10 }).topics;
  expect(fetched.map(({ partitions }) => partitions[0])).toMatchObject([
    { committedOffset: 5, errorCode: 0 },
    { committedOffset: -1, errorCode: Errors.UNKNOWN_TOPIC_ID },
  ]);
  expect(harness.call('offsetFetch', { ...overrides, topics: null }).topics).toMatchObject([
    { name: 't', topicId, partitions: [{ partitionIndex: 0, committedOffset: 5 }] },
  ]);
});

test('a commit with an unknown generation is rejected', () => {
  const harness = shardWithTopic();
  const partitions = [{ partitionIndex: 0, committedOffset: 5, committedMetadata: '' }];
  const request = { groupId: 'g', generationIdOrMemberEpoch: 3, memberId: 'm', topics: [{ name: 't', partitions }] };
  const errorOf = (version: number) =>
    harness.call('offsetCommit', request, { version }).topics[0]!.partitions[0]!.errorCode;
  expect([errorOf(8), errorOf(9)]).toEqual([Errors.ILLEGAL_GENERATION, Errors.GROUP_ID_NOT_FOUND]);
  commit(harness, { 1: 1 });
  expect(errorOf(9)).toBe(Errors.UNKNOWN_MEMBER_ID);
  expect(fetch(harness)).toEqual([-1, 1, -1]);
});

test('a topic created again under its name starts without offsets', () => {
  const harness = shardWithTopic();
  commit(harness, { 0: 5 });
  harness.deleteTopic('t');
  harness.createTopic('t', 3);
  expect(fetch(harness)).toEqual([-1, -1, -1]);
  expect(commit(harness, { 1: 2 })).toEqual([0]);
  expect(fetch(harness)).toEqual([-1, 2, -1]);
});

test('a transactional offset takes effect when its transaction commits', () => {
  const harness = shardWithTopic();
  const [first, second] = [1, 2] as ProducerId[];
  const pending = (partition: number, offset: number, producerId: ProducerId | undefined) => {
    const key = { group: 'g', topic: 't', partition };
    harness.append(groupRecords.make('OffsetCommit', key, { offset, metadata: '', commitTimestamp: 0 }), producerId);
  };
  commit(harness, { 0: 1, 1: 1, 2: 1 });
  for (const partition of [0, 1, 2]) pending(partition, 5, first);
  pending(1, 6, second);
  expect(fetch(harness)).toEqual([1, 1, 1]);
  expect(fetch(harness, [0], true)).toEqual([-Errors.UNSTABLE_OFFSET_COMMIT]);
  commit(harness, { 2: 8 }); // This commit is later than the transaction's.
  harness.endTransaction(second!, true);
  harness.endTransaction(first!, true);
  expect(fetch(harness, undefined, true)).toEqual([5, 6, 8]);
  pending(0, 9, first);
  harness.endTransaction(first!, false);
  expect(fetch(harness, undefined, true)).toEqual([5, 6, 8]);
});

test('a tombstone also removes pending offsets', () => {
  const store = new OffsetStore();
  const key = { group: 'g', topic: 't', partition: 0 };
  const { value } = groupRecords.make('OffsetCommit', key, { offset: 5, metadata: '', commitTimestamp: 0 });
  store.put(key, value!, 0 as Offset, 1 as ProducerId);
  store.remove(key);
  store.end(1 as ProducerId, true);
  expect(store.has('g')).toBe(false);
});

test('groups with nothing but offsets can be listed, described and deleted', () => {
  const harness = shardWithTopic();
  commit(harness, { 0: 5, 1: 6 });
  const all = { statesFilter: [], typesFilter: [] };
  const group = { groupId: 'g', protocolType: '', groupState: 'Empty', groupType: 'classic' };
  expect(harness.call('listGroups', all)).toEqual([group]);
  expect(harness.call('listGroups', { ...all, statesFilter: ['EMPTY'], typesFilter: ['Classic'] })).toEqual([group]);
  expect(harness.call('listGroups', { ...all, statesFilter: ['stable'] })).toEqual([]);
  expect(harness.call('describeGroup', { groupId: 'g' })).toMatchObject({ groupState: 'Empty', errorCode: 0 });
  const partitions = [0, 3].map((partitionIndex) => ({ partitionIndex }));
  expect(harness.call('offsetDelete', { groupId: 'g', topics: [{ name: 't', partitions }] })).toMatchObject({
    errorCode: 0,
    topics: [{ partitions: [{ errorCode: 0 }, { errorCode: Errors.UNKNOWN_TOPIC_OR_PARTITION }] }],
  });
  expect(fetch(harness)).toEqual([-1, 6, -1]);
  expect(harness.call('deleteGroup', { groupId: 'g' })).toEqual({ errorCode: 0 });
  harness.failOver();
  expect(harness.call('listGroups', all)).toEqual([]);
  expect(harness.call('deleteGroup', { groupId: 'g' })).toEqual({ errorCode: Errors.GROUP_ID_NOT_FOUND });
  expect(harness.call('describeGroup', { groupId: 'g' }, { version: 5 })).toMatchObject({ errorCode: 0 });
  expect(harness.call('describeGroup', { groupId: 'g' }, { version: 6 })).toMatchObject({
    groupState: 'Dead',
    errorCode: 69,
  });
});
