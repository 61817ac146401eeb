import { type RequestInputOf, writeAssignment, writeSubscription } from '@moldau/kafka-protocol';
import { type Ask, about, newest, ofFollower, type Stage, scenario, since } from '../scenario.ts';
import { INSTANCE, type StagedGroup } from '../staged-groups.ts';
import { byEverybody } from './members.ts';

const SESSION_MS = 10_000;
/** The timeout of a rebalance that a case triggers and that no other member joins. */
const REBALANCE_MS = 500;

export const heartbeat = scenario('heartbeat', {
  ...byEverybody<'heartbeat'>(3, ({ groupId, memberId, epoch, groupInstanceId }) => {
    return { groupId, memberId, generationId: epoch, groupInstanceId };
  }),
  'an empty group id': () => ({ groupId: '', memberId: 'member', generationId: 1 }),
  'another broker': ofFollower(0, () => ({ groupId: 'elsewhere', memberId: 'member', generationId: 1 })),
});

type Member = NonNullable<RequestInputOf<'leaveGroup'>['members']>[number];

const leaving = (groupId: string, members: readonly Member[]) => {
  return { groupId, memberId: members[0]?.memberId ?? '', members };
};

const itself = ({ memberId }: StagedGroup): Member => ({ memberId });

export const leaveGroup = scenario('leaveGroup', {
  ...byEverybody<'leaveGroup'>(3, ({ groupId, memberId, groupInstanceId }) =>
    leaving(groupId, [{ memberId, groupInstanceId }]),
  ),
  'an empty group id': () => leaving('', [{ memberId: 'member' }]),
  'the member twice': about('classic', ({ group }) => leaving(group.groupId, [itself(group), itself(group)]), 3),
  'the member and a stranger': about(
    'classic',
    ({ group }) => leaving(group.groupId, [itself(group), { memberId: 'a' }]),
    3,
  ),
  'no members': about('classic', ({ group }) => leaving(group.groupId, []), 3),
  'another broker': ofFollower(0, () => leaving('elsewhere', [{ memberId: 'member' }])),
});

type Sync = RequestInputOf<'syncGroup'>;

const assignment = writeAssignment({ assignedPartitions: [{ topic: 'web', partitions: [1] }] }, 1);
const syncing = (more: Partial<Sync> = {}) =>
  about<'syncGroup'>('classic', ({ group: { groupId, memberId, epoch } }) => {
    const protocol = { protocolType: 'consumer', protocolName: 'range' };
    const assignments = [{ memberId, assignment }];
    return { groupId, memberId, generationId: epoch, ...protocol, assignments, ...more };
  });

export const syncGroup = scenario('syncGroup', {
  ...byEverybody<'syncGroup'>(3, ({ groupId, memberId, epoch, groupInstanceId }) => {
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
const joiner = (stage: Stage, more: Partial<Join>): Join => ({
  groupId: stage.group.groupId,
  sessionTimeoutMs: SESSION_MS,
  rebalanceTimeoutMs: REBALANCE_MS,
  memberId: '',
  protocolType: 'consumer',
  protocols: [range(stage.topic)],
  ...more,
});
/** Joins a group that does not exist yet. */
const alone = (more: Partial<Join> = {}, from = 0) =>
  about<'joinGroup'>('unknown', (stage) => joiner(stage, more), from);
const again = (more: (stage: Stage<'joinGroup'>) => Partial<Join> = () => ({})) =>
  about<'joinGroup'>('classic', (stage) => joiner(stage, { memberId: stage.group.memberId, ...more(stage) }));
/** Joins with the member id of the previous response. */
const asTold: Ask<'joinGroup'> = (stage) => joiner(stage, { memberId: stage.last!.memberId, groupId: 'as told' });

export const joinGroup = scenario('joinGroup', {
  'a new member': (stage) => joiner(stage, { groupId: 'as told' }),
  'with the id it was given': asTold,
  'a new group': alone(),
  'an id that nobody gave': alone({ memberId: 'mine' }),
  'an empty group id': alone({ groupId: '' }),
  'a session of no time': alone({ sessionTimeoutMs: 0 }),
  'a session too short': alone({ sessionTimeoutMs: 5_999 }),
  'a session too long': alone({ sessionTimeoutMs: 1_800_001 }),
  'no protocols': alone({ protocols: [] }),
  'no protocol type': alone({ protocolType: '' }),
  'a protocol without a name': alone({ protocols: [{ name: '', metadata: Buffer.alloc(0) }] }),
  'a protocol that is no consumer': alone({ protocolType: 'connect', protocols: [range('a')] }),
  'metadata that nobody can read': alone({ protocols: [{ name: 'range', metadata: Buffer.from('?') }] }),
  'a static member': alone({ groupInstanceId: INSTANCE }, 5),
  'a static member with an id that nobody gave': alone({ groupInstanceId: INSTANCE, memberId: 'mine' }, 5),
  'an instance with an empty name': alone({ groupInstanceId: '' }, 5),
  'a group that has offsets': about('offsets', (stage) => joiner(stage, {})),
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
  'a newcomer': since(4, (stage) => joiner(stage, { groupId: 'as told' })),
  'the instance after a restart': about(
    'static',
    (stage) => joiner(stage, { groupInstanceId: INSTANCE, protocols: [range(stage.topic)] }),
    5,
  ),
  'the instance with another member': about(
    'static',
    (stage) => joiner(stage, { groupInstanceId: INSTANCE, memberId: 'stranger' }),
    5,
  ),
  'a group of the newer kind, of another protocol type': about('consumer', (stage) =>
    joiner(stage, { protocolType: 'connect' }),
  ),
  'another broker': ofFollower(0, (stage) => joiner(stage, { groupId: 'elsewhere' })),
});
