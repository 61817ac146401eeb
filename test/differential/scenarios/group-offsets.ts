import type { TopicId } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { type Ask, about, newest, ofFollower, type Stage, scenario, since } from '../scenario.ts';
import { lostTopic } from '../staged-groups.ts';
import { byEverybody } from './members.ts';

const GONE = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;
const METADATA_MAX = 4096;

type Commit = RequestInputOf<'offsetCommit'>;
type Committed = Partial<Commit['topics'][number]['partitions'][number]>;

const at = (more: Committed = {}) => ({ partitionIndex: 0, committedOffset: 3, committedMetadata: '', ...more });
const placed = ({ topic, topicId }: Stage, ...partitions: Committed[]) => {
  return { name: topic, topicId, partitions: partitions.map(at) };
};
/** Commits as an admin client does, for a group without members. */
const commit = (...partitions: Committed[]) =>
  about<'offsetCommit'>('offsets', (stage) => {
    return { groupId: stage.group.groupId, memberId: '', topics: [placed(stage, ...partitions)] };
  });
const commitElsewhere = (name: string, topicId: TopicId) =>
  about<'offsetCommit'>('offsets', ({ group }) => {
    return { groupId: group.groupId, memberId: '', topics: [{ name, topicId, partitions: [at()] }] };
  });

export const offsetCommit = scenario('offsetCommit', {
  ...byEverybody<'offsetCommit'>(7, ({ groupId, memberId, epoch, groupInstanceId }, stage) => {
    return { groupId, memberId, generationIdOrMemberEpoch: epoch, groupInstanceId, topics: [placed(stage, {})] };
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
  'a leader epoch to come': commit({ committedLeaderEpoch: 1000 }),
  'an unknown partition': newest(commit({}, { partitionIndex: 9 })),
  'a negative partition': commit({ partitionIndex: -1 }),
  'a partition twice': commit({ committedOffset: 4 }, { committedOffset: 1 }),
  'no partitions': newest(commit()),
  'an unknown topic': commitElsewhere('unknown', GONE),
  'an empty topic name': commitElsewhere('', GONE),
  'no topics': about('offsets', ({ group }) => ({ groupId: group.groupId, memberId: '', topics: [] })),
  'an empty group id': (stage) => ({ groupId: '', memberId: '', topics: [placed(stage, {})] }),
  'all partitions, though another member has some': newest(
    about('shared', (stage) => {
      const { groupId, memberId, epoch } = stage.group;
      const partitions = [0, 1, 2].map((partitionIndex) => ({ partitionIndex }));
      return { groupId, memberId, generationIdOrMemberEpoch: epoch, topics: [placed(stage, ...partitions)] };
    }),
  ),
  'a topic that was deleted': about('bereft', (stage) => {
    const topics = [{ name: lostTopic(stage), topicId: GONE, partitions: [at()] }];
    return { groupId: stage.group.groupId, memberId: '', topics };
  }),
  'kept for a minute': about('offsets', (stage) => {
    return { groupId: stage.group.groupId, memberId: '', retentionTimeMs: 60_000, topics: [placed(stage, {})] };
  }),
  'another broker': ofFollower(0, (stage) => ({ groupId: 'elsewhere', memberId: '', topics: [placed(stage, {})] })),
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
  about<'offsetFetch'>(
    'offsets',
    ({ topic, topicId, group }) =>
      fetching(group.groupId, [{ name: topic, topicId, partitionIndexes }], { requireStable }),
    from,
  );
const fetchedElsewhere = (name: string) =>
  about<'offsetFetch'>('offsets', ({ group }) =>
    fetching(group.groupId, [{ name, topicId: GONE, partitionIndexes: [0] }]),
  );

export const offsetFetch = scenario('offsetFetch', {
  ...byEverybody<'offsetFetch'>(9, ({ groupId, memberId, epoch }, { topic, topicId }) => {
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
  'all topics': about('offsets', ({ group }) => fetching(group.groupId, null), 2),
  'all topics, of which one was deleted': newest(about('bereft', ({ group }) => fetching(group.groupId, null))),
  'all topics, of which one was deleted and made again': about(
    'renewed',
    ({ group }) => fetching(group.groupId, null),
    2,
  ),
  'a topic that was deleted and made again': about('renewed', (stage) =>
    fetching(stage.group.groupId, [{ name: lostTopic(stage), topicId: GONE, partitionIndexes: [0] }]),
  ),
  'no topics': about('offsets', ({ group }) => fetching(group.groupId, [])),
  'all topics of an unknown group': about('unknown', ({ group }) => fetching(group.groupId, null), 2),
  'an empty group id': ({ topic, topicId }) => fetching('', [{ name: topic, topicId, partitionIndexes: [0] }]),
  'several groups': about(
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
const deleted = (partitions: readonly number[], name?: string): ReturnType<typeof about<'offsetDelete'>> =>
  about('offsets', ({ group, topic }) => deleting(group.groupId, name ?? topic, ...partitions));
const deletedIn = (kind: Parameters<typeof about>[0], name?: string) =>
  about<'offsetDelete'>(kind, ({ group, topic }) => deleting(group.groupId, name ?? topic, 0));
const noPartitions: Ask<'offsetDelete'> = ({ topic }) => deleting('', topic);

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
  'no topics': about('offsets', ({ group }) => ({ groupId: group.groupId, topics: [] })),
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
