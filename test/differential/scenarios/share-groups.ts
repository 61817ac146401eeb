import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import type { GroupKind } from '../group-fixtures.ts';
import { type Fixture, ofFollower, type RequestBuilder, scenario, withGroup } from '../scenario.ts';

/** The id of a member that a case creates. Each case has its own group. */
const MEMBER = 'f81d4fae-7dec-11d0-a765-00a0c91e6bf6';
const KINDS = ['unknown', 'offsets', 'classic', 'consumer', 'empty share', 'share member', 'share session'] as const;

/** One case for each kind of group. */
function ofEveryGroup<Name extends ApiName>(what: string, build: RequestBuilder<Name>) {
  return Object.fromEntries(KINDS.map((kind) => [`${what}: ${kind}`, withGroup(kind, build)]));
}

type Heartbeat = RequestInputOf<'shareGroupHeartbeat'>;

const joining = ({ group, topic }: Fixture, more: Partial<Heartbeat> = {}): Heartbeat => ({
  groupId: group.groupId,
  memberId: MEMBER,
  memberEpoch: 0,
  subscribedTopicNames: [topic],
  ...more,
});
const joins = (more: Partial<Heartbeat>, kind: GroupKind = 'unknown') =>
  withGroup<'shareGroupHeartbeat'>(kind, (fixture) => joining(fixture, more));
const lives = (more: (fixture: Fixture) => Partial<Heartbeat>) =>
  withGroup<'shareGroupHeartbeat'>('share member', (fixture) => {
    const { groupId, memberId, epoch } = fixture.group;
    return { groupId, memberId, memberEpoch: epoch, ...more(fixture) };
  });

export const shareGroupHeartbeat = scenario('shareGroupHeartbeat', {
  'an unknown topic': joins({ subscribedTopicNames: ['unknown'] }),
  'a new group': joins({}),
  'no topics': joins({ subscribedTopicNames: [] }),
  'no subscription': joins({ subscribedTopicNames: null }),
  'an empty group id': joins({ groupId: '' }),
  'an empty member id': joins({ memberId: '' }),
  'a member id of 37 characters': joins({ memberId: `${MEMBER}0` }),
  'an empty rack': joins({ rackId: '' }),
  'an epoch below -1': joins({ memberEpoch: -2 }),
  'a join of a group with offsets': joins({}, 'offsets'),
  'a join of a classic group': joins({}, 'classic'),
  'a join of a consumer group': joins({}, 'consumer'),
  ...ofEveryGroup('an unknown member', (fixture) => joining(fixture, { memberEpoch: 1 })),
  ...ofEveryGroup('an unknown member leaves', (fixture) => joining(fixture, { memberEpoch: -1 })),
  'nothing new': lives(() => ({})),
  'the same subscription': lives(({ topic }) => ({ subscribedTopicNames: [topic] })),
  'a join again': lives(({ topic }) => ({ memberEpoch: 0, subscribedTopicNames: [topic] })),
  'a later epoch': lives(({ group }) => ({ memberEpoch: group.epoch + 5 })),
  'a leave': lives(() => ({ memberEpoch: -1 })),
  'the wrong broker': ofFollower(0, (fixture) => joining(fixture, { groupId: 'any' })),
});

const described = (includeAuthorizedOperations: boolean, ...more: string[]): RequestBuilder<'shareGroupDescribe'> => {
  return ({ group }) => ({ groupIds: [group.groupId, ...more], includeAuthorizedOperations });
};

export const shareGroupDescribe = scenario('shareGroupDescribe', {
  ...ofEveryGroup('one group', described(false)),
  ...ofEveryGroup('with operations', described(true)),
  ...ofEveryGroup('and an unknown one', described(false, 'unknown')),
  'no groups': () => ({ groupIds: [], includeAuthorizedOperations: false }),
  'an empty name': () => ({ groupIds: [''], includeAuthorizedOperations: false }),
  'the wrong broker': ofFollower(0, () => ({ groupIds: ['any'], includeAuthorizedOperations: false })),
});

const offsetsOf = (partitions: readonly number[], name?: string): RequestBuilder<'describeShareGroupOffsets'> => {
  return ({ group, topic }) => ({
    groups: [{ groupId: group.groupId, topics: [{ topicName: name ?? topic, partitions }] }],
  });
};

export const describeShareGroupOffsets = scenario('describeShareGroupOffsets', {
  ...ofEveryGroup('one partition', offsetsOf([0])),
  ...ofEveryGroup('an unknown topic', offsetsOf([0], 'unknown')),
  ...ofEveryGroup('no topics', ({ group }) => ({ groups: [{ groupId: group.groupId, topics: [] }] })),
  'an empty partition': withGroup('empty share', offsetsOf([1])),
  'all topics': withGroup('empty share', ({ group }) => ({ groups: [{ groupId: group.groupId, topics: null }] })),
  'all topics of an unknown group': () => ({ groups: [{ groupId: 'unknown', topics: null }] }),
  'no groups': () => ({ groups: [] }),
  'the wrong broker': ofFollower(0, () => ({ groups: [{ groupId: 'any', topics: null }] })),
});

const resets = (
  partitionIndex: number,
  startOffset: number,
  name?: string,
): RequestBuilder<'alterShareGroupOffsets'> => {
  return ({ group, topic }) => ({
    groupId: group.groupId,
    topics: [{ topicName: name ?? topic, partitions: [{ partitionIndex, startOffset }] }],
  });
};

export const alterShareGroupOffsets = scenario('alterShareGroupOffsets', {
  ...ofEveryGroup('one partition', resets(0, 2)),
  ...ofEveryGroup('an unknown partition', resets(7, 2)),
  ...ofEveryGroup('an unknown topic', resets(0, 2, 'unknown')),
  'beyond the end': withGroup('empty share', resets(0, 1000)),
  'no topics': withGroup('empty share', ({ group }) => ({ groupId: group.groupId, topics: [] })),
  'an empty group id': resets(0, 2),
  'the wrong broker': ofFollower(0, (fixture) => ({ ...resets(0, 2)(fixture), groupId: 'any' })),
});

const deletes = (name?: string): RequestBuilder<'deleteShareGroupOffsets'> => {
  return ({ group, topic }) => ({ groupId: group.groupId, topics: [{ topicName: name ?? topic }] });
};

export const deleteShareGroupOffsets = scenario('deleteShareGroupOffsets', {
  ...ofEveryGroup('the topic', deletes()),
  ...ofEveryGroup('an unknown topic', deletes('unknown')),
  ...ofEveryGroup('a topic without offsets', deletes('__consumer_offsets')),
  'an empty group id': deletes(),
  'the wrong broker': ofFollower(0, (fixture) => ({ ...deletes()(fixture), groupId: 'any' })),
});
