import type { TopicId } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { INSTANCE } from '../group-fixtures.ts';
import { type Fixture, newest, ofFollower, type RequestBuilder, scenario, withGroup } from '../scenario.ts';
import { byEveryCaller } from './members.ts';

const GONE = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;
const TIMEOUT_MS = 60_000;
/** The id of a member that a case creates. Each case has its own group. */
const MEMBER = 'f81d4fae-7dec-11d0-a765-00a0c91e6bf6';

type Heartbeat = RequestInputOf<'consumerGroupHeartbeat'>;

const joining = ({ group, topic }: Fixture, more: Partial<Heartbeat>): Heartbeat => ({
  groupId: group.groupId,
  memberId: MEMBER,
  memberEpoch: 0,
  rebalanceTimeoutMs: TIMEOUT_MS,
  subscribedTopicNames: [topic],
  topicPartitions: [],
  ...more,
});
const joins = (more: Partial<Heartbeat> = {}, from = 0) =>
  withGroup<'consumerGroupHeartbeat'>('unknown', (fixture) => joining(fixture, more), from);
const lives = (more: (fixture: Fixture) => Partial<Heartbeat>, from = 0) =>
  withGroup<'consumerGroupHeartbeat'>(
    'consumer',
    (fixture) => {
      const { groupId, memberId, epoch } = fixture.group;
      return { groupId, memberId, memberEpoch: epoch, ...more(fixture) };
    },
    from,
  );
/** Subscribes with a regular expression only. */
const matching = (subscribedTopicRegex: string) => joins({ subscribedTopicNames: null, subscribedTopicRegex }, 1);

export const consumerGroupHeartbeat = scenario('consumerGroupHeartbeat', {
  ...byEveryCaller<'consumerGroupHeartbeat'>(0, ({ groupId, memberId, epoch, groupInstanceId }) => {
    return { groupId, memberId, memberEpoch: epoch, instanceId: groupInstanceId };
  }),
  'a new group': joins(),
  'an unknown topic': joins({ subscribedTopicNames: ['unknown'] }),
  'no topics': joins({ subscribedTopicNames: [] }),
  'no subscription': joins({ subscribedTopicNames: null }),
  'no rebalance timeout': joins({ rebalanceTimeoutMs: -1 }),
  'partitions from the beginning': joins({ topicPartitions: [{ topicId: GONE, partitions: [0] }] }),
  'null partitions': joins({ topicPartitions: null }),
  'an empty group id': joins({ groupId: '' }),
  'an empty member id': joins({ memberId: '' }, 1),
  'a blank member id': joins({ memberId: ' ' }, 1),
  'an invalid epoch': joins({ memberEpoch: -3 }),
  'an empty instance id': joins({ instanceId: '' }),
  'an empty rack': joins({ rackId: '' }),
  'a rack': joins({ rackId: 'a' }),
  'the assignor range': joins({ serverAssignor: 'range' }),
  'an unknown assignor': joins({ serverAssignor: 'mine' }),
  'a static member': joins({ instanceId: INSTANCE }),
  'a pattern': matching('consumerGroup.*'),
  'a pattern that matches nothing': matching('nothing'),
  'an invalid pattern': matching('(a'),
  'a pattern with catastrophic backtracking': matching('(a+)+(a+)+(a+)+b'),
  'a pattern that RE2 does not support': matching('(?=a)b'),
  'an empty pattern': matching(''),
  'a group that has offsets': withGroup('offsets', (fixture) => joining(fixture, {})),
  'a classic group': withGroup('classic', (fixture) => joining(fixture, {})),
  'a second member': withGroup('consumer', (fixture) => joining(fixture, {})),
  'the member joins again': lives(({ topic }) => ({
    memberEpoch: 0,
    rebalanceTimeoutMs: TIMEOUT_MS,
    subscribedTopicNames: [topic],
    topicPartitions: [],
  })),
  'the member leaves': lives(() => ({ memberEpoch: -1 })),
  'the member leaves for a while': lives(() => ({ memberEpoch: -2 })),
  'the member with all it has': lives(({ topicId }) => ({ topicPartitions: [{ topicId, partitions: [0, 1, 2] }] })),
  'the member with less than it has': lives(({ topicId }) => ({ topicPartitions: [{ topicId, partitions: [0] }] })),
  'the member with partitions it was not given': lives(() => ({
    topicPartitions: [{ topicId: GONE, partitions: [7] }],
  })),
  'the member subscribes to nothing': lives(() => ({ subscribedTopicNames: [] })),
  'the member subscribes to another topic': lives(() => ({ subscribedTopicNames: ['unknown'] })),
  'the member becomes static': lives(() => ({ instanceId: INSTANCE })),
  'another broker': ofFollower(0, (fixture) => joining(fixture, { groupId: 'elsewhere' })),
});

const described = (...groupIds: string[]): RequestBuilder<'consumerGroupDescribe'> => {
  return ({ group }) => ({ groupIds: [group.groupId, ...groupIds], includeAuthorizedOperations: false });
};
const operations: RequestBuilder<'consumerGroupDescribe'> = ({ group }) => {
  return { groupIds: [group.groupId], includeAuthorizedOperations: true };
};

export const consumerGroupDescribe = scenario('consumerGroupDescribe', {
  'an unknown group': withGroup('unknown', described()),
  'a group of offsets alone': withGroup('offsets', described()),
  'a classic group': withGroup('classic', described()),
  'a classic group with a static member': withGroup('static', described()),
  'a group with a member': withGroup('consumer', described()),
  'with authorized operations': withGroup('consumer', operations),
  'an unknown group, with authorized operations': withGroup('unknown', operations),
  'a group and an unknown one': withGroup('consumer', described('unknown')),
  'a group and an empty name': newest(withGroup('consumer', described(''))),
  'a group and a classic one': withGroup('consumer', described('assigned id')),
  'an empty name': () => ({ groupIds: [''], includeAuthorizedOperations: false }),
  'an empty name, with authorized operations': () => ({ groupIds: [''], includeAuthorizedOperations: true }),
  'two unknown groups': () => ({ groupIds: ['one', 'two'], includeAuthorizedOperations: false }),
  'an unknown group twice': () => ({ groupIds: ['one', 'one'], includeAuthorizedOperations: false }),
  'no groups': () => ({ groupIds: [], includeAuthorizedOperations: false }),
  'no groups, with authorized operations': () => ({ groupIds: [], includeAuthorizedOperations: true }),
  'a blank': () => ({ groupIds: [' '], includeAuthorizedOperations: false }),
  'a number': () => ({ groupIds: ['42'], includeAuthorizedOperations: false }),
  'a long name': () => ({ groupIds: ['g'.repeat(10_000)], includeAuthorizedOperations: false }),
  'letters beyond ASCII': () => ({ groupIds: ['gröup'], includeAuthorizedOperations: false }),
  'another broker': ofFollower(0, () => ({ groupIds: ['elsewhere'], includeAuthorizedOperations: false })),
});
