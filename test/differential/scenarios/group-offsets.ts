import type { TopicId } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { deletedTopic } from '../group-fixtures.ts';
import { type Fixture, newest, ofFollower, type RequestBuilder, scenario, since, withGroup } from '../scenario.ts';
import { byEveryCaller } from './members.ts';

const GONE = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;
const METADATA_MAX = 4096;

type Commit = RequestInputOf<'offsetCommit'>;
type Committed = Partial<Commit['topics'][number]['partitions'][number]>;

const at = (more: Committed = {}) => ({ partitionIndex: 0, committedOffset: 3, committedMetadata: '', ...more });
const placed = ({ topic, topicId }: Fixture, ...partitions: Committed[]) => {
  return { name: topic, topicId, partitions: partitions.map(at) };
};
/** Commits as an admin client does, for a group without members. */
const commit = (...partitions: Committed[]) =>
  withGroup<'offsetCommit'>('offsets', (fixture) => {
    return { groupId: fixture.group.groupId, memberId: '', topics: [placed(fixture, ...partitions)] };
  });
const commitElsewhere = (name: string, topicId: TopicId) =>
  withGroup<'offsetCommit'>('offsets', ({ group }) => {
    return { groupId: group.groupId, memberId: '', topics: [{ name, topicId, partitions: [at()] }] };
  });

export const offsetCommit = scenario('offsetCommit', {
  ...byEveryCaller<'offsetCommit'>(7, ({ groupId, memberId, epoch, groupInstanceId }, fixture) => {
    return { groupId, memberId, generationIdOrMemberEpoch: epoch, groupInstanceId, topics: [placed(fixture, {})] };
  }),
  'an offset': commit({}),
  'with metadata and a leader epoch': commit({ committedMetadata: 'note', committedLeaderEpoch: 0 }),
  'without metadata': commit({ committedMetadata: null }),
  'metadata at its limit': commit({ committedMetadata: 'm'.repeat(METADATA_MAX) }),
  'metadata beyond its limit': commit({ committedMetadata: 'm'.repeat(METADATA_MAX + 1) }, { partitionIndex: 1 }),
  'metadata of many bytes a letter': commit({ committedMetadata: '€'.repeat(METADATA_MAX) }),
  'offset 0': commit({ committedOffset: 0 }),
  'a negative offset': commit({ committedOffset: -1 }),
  'beyond the end of the log': commit({ committedOffset: 1000 }),
  'a future leader epoch': commit({ committedLeaderEpoch: 1000 }),
  'an unknown partition': newest(commit({}, { partitionIndex: 9 })),
  'a negative partition': commit({ partitionIndex: -1 }),
  'a partition twice': commit({ committedOffset: 4 }, { committedOffset: 1 }),
  'no partitions': newest(commit()),
  'an unknown topic': commitElsewhere('unknown', GONE),
  'an empty topic name': commitElsewhere('', GONE),
  'no topics': withGroup('offsets', ({ group }) => ({ groupId: group.groupId, memberId: '', topics: [] })),
  'an empty group id': (fixture) => ({ groupId: '', memberId: '', topics: [placed(fixture, {})] }),
  'all partitions, though another member has some': newest(
    withGroup('shared', (fixture) => {
      const { groupId, memberId, epoch } = fixture.group;
      const partitions = [0, 1, 2].map((partitionIndex) => ({ partitionIndex }));
      return { groupId, memberId, generationIdOrMemberEpoch: epoch, topics: [placed(fixture, ...partitions)] };
    }),
  ),
  'a topic that was deleted': withGroup('topic deleted', (fixture) => {
    const topics = [{ name: deletedTopic(fixture), topicId: GONE, partitions: [at()] }];
    return { groupId: fixture.group.groupId, memberId: '', topics };
  }),
  'kept for a minute': withGroup('offsets', (fixture) => {
    return { groupId: fixture.group.groupId, memberId: '', retentionTimeMs: 60_000, topics: [placed(fixture, {})] };
  }),
  'another broker': ofFollower(0, (fixture) => ({ groupId: 'elsewhere', memberId: '', topics: [placed(fixture, {})] })),
});

type Fetch = RequestInputOf<'offsetFetch'>;

/** Builds a request for one group, with the fields of both the old and the batched versions. */
const fetching = (
  groupId: string,
  topics: NonNullable<Fetch['groups']>[number]['topics'],
  more: { memberId?: string | null; memberEpoch?: number; requireStable?: boolean } = {},
): Fetch => {
  const { requireStable = false, ...member } = more;
  const named = topics?.map(({ name = '', partitionIndexes }) => ({ name, partitionIndexes })) ?? null;
  return { groupId, topics: named, groups: [{ groupId, topics, ...member }], requireStable };
};
const fetched = (partitionIndexes: readonly number[], from = 0, requireStable = false) =>
  withGroup<'offsetFetch'>(
    'offsets',
    ({ topic, topicId, group }) =>
      fetching(group.groupId, [{ name: topic, topicId, partitionIndexes }], { requireStable }),
    from,
  );
const fetchedElsewhere = (name: string) =>
  withGroup<'offsetFetch'>('offsets', ({ group }) =>
    fetching(group.groupId, [{ name, topicId: GONE, partitionIndexes: [0] }]),
  );

export const offsetFetch = scenario('offsetFetch', {
  ...byEveryCaller<'offsetFetch'>(9, ({ groupId, memberId, epoch }, { topic, topicId }) => {
    return fetching(groupId, [{ name: topic, topicId, partitionIndexes: [0] }], { memberId, memberEpoch: epoch });
  }),
  'an offset': fetched([0]),
  'an offset, when it is stable': fetched([0], 7, true),
  'a partition without an offset': fetched([1]),
  'all partitions': fetched([0, 1, 2]),
  'an unknown partition': fetched([0, 9]),
  'a negative partition': fetched([-1]),
  'a partition twice': fetched([0, 0]),
  'no partitions': fetched([]),
  'an unknown topic': fetchedElsewhere('unknown'),
  'an empty topic name': fetchedElsewhere(''),
  'all topics': withGroup('offsets', ({ group }) => fetching(group.groupId, null), 2),
  'all topics, of which one was deleted': newest(
    withGroup('topic deleted', ({ group }) => fetching(group.groupId, null)),
  ),
  'all topics, of which one was deleted and made again': withGroup(
    'topic recreated',
    ({ group }) => fetching(group.groupId, null),
    2,
  ),
  'a topic that was deleted and made again': withGroup('topic recreated', (fixture) =>
    fetching(fixture.group.groupId, [{ name: deletedTopic(fixture), topicId: GONE, partitionIndexes: [0] }]),
  ),
  'no topics': withGroup('offsets', ({ group }) => fetching(group.groupId, [])),
  'all topics of an unknown group': withGroup('unknown', ({ group }) => fetching(group.groupId, null), 2),
  'an empty group id': ({ topic, topicId }) => fetching('', [{ name: topic, topicId, partitionIndexes: [0] }]),
  'several groups': withGroup(
    'offsets',
    ({ group }) => {
      const groups = [group.groupId, 'unknown', ''].map((groupId) => ({ groupId, topics: null }));
      return { groupId: '', topics: null, groups };
    },
    8,
  ),
  'no groups': since(8, () => ({ groupId: '', topics: null, groups: [] })),
  'another broker': ofFollower(2, () => fetching('elsewhere', null)),
});

type Delete = RequestInputOf<'offsetDelete'>;

const deleting = (groupId: string, name: string, ...partitions: number[]): Delete => {
  return { groupId, topics: [{ name, partitions: partitions.map((partitionIndex) => ({ partitionIndex })) }] };
};
const deleted = (partitions: readonly number[], name?: string): ReturnType<typeof withGroup<'offsetDelete'>> =>
  withGroup('offsets', ({ group, topic }) => deleting(group.groupId, name ?? topic, ...partitions));
const deletedIn = (kind: Parameters<typeof withGroup>[0], name?: string) =>
  withGroup<'offsetDelete'>(kind, ({ group, topic }) => deleting(group.groupId, name ?? topic, 0));
const noPartitions: RequestBuilder<'offsetDelete'> = ({ topic }) => deleting('', topic);

export const offsetDelete = scenario('offsetDelete', {
  'an offset': deleted([0]),
  'an offset that there is not': deleted([1]),
  'an unknown partition': deleted([9]),
  'a negative partition': deleted([-1]),
  'some partitions': newest(deleted([2, 0])),
  'a partition twice': deleted([0, 0]),
  'no partitions': deleted([]),
  'an unknown topic': deleted([0], 'unknown'),
  'an empty topic name': deleted([0], ''),
  'no topics': withGroup('offsets', ({ group }) => ({ groupId: group.groupId, topics: [] })),
  'an unknown group': deletedIn('unknown'),
  'a group that reads the topic': deletedIn('classic'),
  'a consumer group that reads the topic': deletedIn('consumer'),
  'a static group that reads the topic': deletedIn('static'),
  'a group that reads another topic': deletedIn('classic', 'unknown'),
  'a consumer group that reads another topic': deletedIn('consumer', 'unknown'),
  'an empty group id': ({ topic }) => deleting('', topic, 0),
  'an empty group id, no partitions': noPartitions,
  'an empty group id, no topics': () => ({ groupId: '', topics: [] }),
  'an unknown group, no topics': () => ({ groupId: 'unknown', topics: [] }),
  'another broker': ofFollower(0, ({ topic }) => deleting('elsewhere', topic, 0)),
});
