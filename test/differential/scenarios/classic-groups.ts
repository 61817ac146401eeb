import { type RequestInputOf, writeAssignment, writeSubscription } from '@moldau/kafka-protocol';
import { type GroupFixture, INSTANCE } from '../group-fixtures.ts';
import { type Fixture, newest, ofFollower, type RequestBuilder, scenario, since, withGroup } from '../scenario.ts';
import { byEveryCaller } from './members.ts';

const SESSION_MS = 10_000;
/** The timeout of a rebalance that a case triggers and that no other member joins. */
const REBALANCE_MS = 500;

export const heartbeat = scenario('heartbeat', {
  ...byEveryCaller<'heartbeat'>(3, ({ groupId, memberId, epoch, groupInstanceId }) => {
    return { groupId, memberId, generationId: epoch, groupInstanceId };
  }),
  'an empty group id': () => ({ groupId: '', memberId: 'member', generationId: 1 }),
  'another broker': ofFollower(0, () => ({ groupId: 'elsewhere', memberId: 'member', generationId: 1 })),
});

type Member = NonNullable<RequestInputOf<'leaveGroup'>['members']>[number];

const leaving = (groupId: string, members: readonly Member[]) => {
  return { groupId, memberId: members[0]?.memberId ?? '', members };
};

const itself = ({ memberId }: GroupFixture): Member => ({ memberId });

export const leaveGroup = scenario('leaveGroup', {
  ...byEveryCaller<'leaveGroup'>(3, ({ groupId, memberId, groupInstanceId }) =>
    leaving(groupId, [{ memberId, groupInstanceId }]),
  ),
  'an empty group id': () => leaving('', [{ memberId: 'member' }]),
  'the member twice': withGroup('classic', ({ group }) => leaving(group.groupId, [itself(group), itself(group)]), 3),
  'the member and a stranger': withGroup(
    'classic',
    ({ group }) => leaving(group.groupId, [itself(group), { memberId: 'a' }]),
    3,
  ),
  'no members': withGroup('classic', ({ group }) => leaving(group.groupId, []), 3),
  'another broker': ofFollower(0, () => leaving('elsewhere', [{ memberId: 'member' }])),
});

type Sync = RequestInputOf<'syncGroup'>;

const assignment = writeAssignment({ assignedPartitions: [{ topic: 'web', partitions: [1] }] }, 1);
const syncing = (more: Partial<Sync> = {}) =>
  withGroup<'syncGroup'>('classic', ({ group: { groupId, memberId, epoch } }) => {
    const protocol = { protocolType: 'consumer', protocolName: 'range' };
    const assignments = [{ memberId, assignment }];
    return { groupId, memberId, generationId: epoch, ...protocol, assignments, ...more };
  });

export const syncGroup = scenario('syncGroup', {
  ...byEveryCaller<'syncGroup'>(3, ({ groupId, memberId, epoch, groupInstanceId }) => {
    const member = { groupId, memberId, generationId: epoch, groupInstanceId };
    return { ...member, protocolType: 'consumer', protocolName: 'range', assignments: [] };
  }),
  'another assignment': syncing(),
  'without a protocol type': syncing({ protocolType: null }),
  'without a protocol name': syncing({ protocolName: null }),
  'another protocol type': syncing({ protocolType: 'connect' }),
  'another protocol name': syncing({ protocolName: 'sticky' }),
  'an empty group id': syncing({ groupId: '' }),
  'another broker': ofFollower(0, () => {
    const protocol = { protocolType: 'consumer', protocolName: 'range' };
    return { groupId: 'elsewhere', memberId: 'a', generationId: 1, ...protocol, assignments: [] };
  }),
});

type Join = RequestInputOf<'joinGroup'>;

const range = (topic: string) => ({ name: 'range', metadata: writeSubscription({ topics: [topic] }, 1) });
const joiner = (fixture: Fixture, more: Partial<Join>): Join => ({
  groupId: fixture.group.groupId,
  sessionTimeoutMs: SESSION_MS,
  rebalanceTimeoutMs: REBALANCE_MS,
  memberId: '',
  protocolType: 'consumer',
  protocols: [range(fixture.topic)],
  ...more,
});
/** Joins a group that does not exist yet. */
const alone = (more: Partial<Join> = {}, from = 0) =>
  withGroup<'joinGroup'>('unknown', (fixture) => joiner(fixture, more), from);
const again = (more: (fixture: Fixture<'joinGroup'>) => Partial<Join> = () => ({})) =>
  withGroup<'joinGroup'>('classic', (fixture) =>
    joiner(fixture, { memberId: fixture.group.memberId, ...more(fixture) }),
  );
/** Joins with the member id of the previous response. */
const withAssignedId: RequestBuilder<'joinGroup'> = (fixture) =>
  joiner(fixture, { memberId: fixture.last!.memberId, groupId: 'assigned id' });

export const joinGroup = scenario('joinGroup', {
  'a new member': (fixture) => joiner(fixture, { groupId: 'assigned id' }),
  'with the id it was given': withAssignedId,
  'a new group': alone(),
  'an unassigned id': alone({ memberId: 'mine' }),
  'an empty group id': alone({ groupId: '' }),
  'a session of no time': alone({ sessionTimeoutMs: 0 }),
  'a session too short': alone({ sessionTimeoutMs: 5_999 }),
  'a session too long': alone({ sessionTimeoutMs: 1_800_001 }),
  'no protocols': alone({ protocols: [] }),
  'no protocol type': alone({ protocolType: '' }),
  'a protocol without a name': alone({ protocols: [{ name: '', metadata: Buffer.alloc(0) }] }),
  'a protocol that is no consumer': alone({ protocolType: 'connect', protocols: [range('a')] }),
  'unreadable metadata': alone({ protocols: [{ name: 'range', metadata: Buffer.from('?') }] }),
  'a static member': alone({ groupInstanceId: INSTANCE }, 5),
  'a static member with an unassigned id': alone({ groupInstanceId: INSTANCE, memberId: 'mine' }, 5),
  'an instance with an empty name': alone({ groupInstanceId: '' }, 5),
  'a group that has offsets': withGroup('offsets', (fixture) => joiner(fixture, {})),
  'a member that is not in the group': again(() => ({ memberId: 'stranger' })),
  'the leader again': again(),
  'the leader with another protocol': newest(
    again(({ topic }) => ({ protocols: [{ ...range(topic), name: 'sticky' }] })),
  ),
  'the leader with more protocols': again(({ topic }) => {
    return { protocols: ['sticky', 'range'].map((name) => ({ ...range(topic), name })) };
  }),
  'the leader with another protocol type': newest(again(() => ({ protocolType: 'connect' }))),
  'a newcomer with another protocol': again(({ topic }) => ({
    memberId: '',
    protocols: [{ ...range(topic), name: 'sticky' }],
  })),
  'a newcomer with another protocol type': again(() => ({ memberId: '', protocolType: 'connect' })),
  'a newcomer': since(4, (fixture) => joiner(fixture, { groupId: 'assigned id' })),
  'the instance after a restart': withGroup(
    'static',
    (fixture) => joiner(fixture, { groupInstanceId: INSTANCE, protocols: [range(fixture.topic)] }),
    5,
  ),
  'the instance with another member': withGroup(
    'static',
    (fixture) => joiner(fixture, { groupInstanceId: INSTANCE, memberId: 'stranger' }),
    5,
  ),
  'a KIP-848 group, of another protocol type': withGroup('consumer', (fixture) =>
    joiner(fixture, { protocolType: 'connect' }),
  ),
  'another broker': ofFollower(0, (fixture) => joiner(fixture, { groupId: 'elsewhere' })),
});
