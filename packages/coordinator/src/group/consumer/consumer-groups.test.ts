import { Errors } from '@moldau/core';
import { metadataRecord, type RequestInputOf } from '@moldau/kafka-protocol';
import { ResourceType } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { DrivenShard } from '../driven-shard.ts';
import { TrialMember } from './trial-member.ts';

type Joining = Partial<RequestInputOf<'consumerGroupHeartbeat'>>;

function groupWithTopic(partitions = 4, configuration: ConstructorParameters<typeof DrivenShard>[0] = {}) {
  const driven = new DrivenShard(configuration);
  driven.createTopic('t', partitions);
  const join = (id: string, joining?: Joining) => {
    const member = new TrialMember(driven, id, joining);
    member.beat();
    return member;
  };
  const settle = (...members: readonly TrialMember[]) => {
    for (let round = 0; round < 4; round++) {
      driven.pass(1_000);
      for (const member of members) member.beat();
    }
    return members.map(({ partitions }) => partitions);
  };
  const group = () => driven.call('describeConsumerGroup', { groupId: 'g' });
  return { driven, join, settle, group };
}

describe('members', () => {
  test('the first has everything at once, the next gets its part as soon as it is given up', () => {
    const { driven, join, group } = groupWithTopic();
    const first = join('m1');
    expect([first.epoch, first.partitions, group().groupState]).toEqual([1, 't0 t1 t2 t3', 'Stable']);

    const second = join('m2');
    expect([second.epoch, second.partitions, group().groupState]).toEqual([1, '', 'Assigning']);
    first.beat();
    expect(first.partitions).toBe('t0 t1 t2 t3');
    driven.pass(1_000);
    expect([group().groupEpoch, group().assignmentEpoch, group().groupState]).toEqual([2, 2, 'Reconciling']);
    second.beat();
    expect([second.epoch, second.partitions]).toEqual([2, '']);
    first.beat(); // is told what to give up, in its old epoch
    expect([first.epoch, first.partitions]).toEqual([1, 't0 t1']);
    second.beat();
    expect(second.partitions).toBe('');
    first.beat(); // has given it up
    second.beat();
    expect([first.epoch, second.epoch, second.partitions]).toEqual([2, 2, 't2 t3']);
    expect(group().groupState).toBe('Stable');
  });

  test('many that come at once are one change', () => {
    const { driven, join, settle, group } = groupWithTopic(12, { 'group.consumer.assignment.interval.ms': 500 });
    const members = ['m1', 'm2', 'm3', 'm4'].map((id) => join(id));
    driven.pass(500);
    expect([group().groupEpoch, group().assignmentEpoch]).toEqual([4, 4]);
    const parts = settle(...members).map((partitions) => partitions.split(' ').length);
    expect(parts).toEqual([3, 3, 3, 3]);
    const targets = driven.records.filter(({ type }) => type === 'ConsumerGroupTargetAssignmentMetadata');
    expect(targets.length).toBe(2);
  });

  test('one that leaves, dies or does not give up makes room', () => {
    const { driven, join, settle, group } = groupWithTopic(3);
    const members = ['m1', 'm2', 'm3'].map((id) => join(id));
    const [first, second, third] = members as [TrialMember, TrialMember, TrialMember];
    expect(settle(...members)).toEqual(['t0', 't1', 't2']);
    expect(first.beat({ memberEpoch: -1 })).toMatchObject({ errorCode: 0, memberEpoch: -1, assignment: null });
    expect(settle(second, third).join(' ').split(' ').sort()).toEqual(['t0', 't1', 't2']);
    for (let round = 0; round < 12; round++) settle(third);
    expect(settle(third)).toEqual(['t0 t1 t2']);
    expect(second.beat().errorCode).toBe(Errors.UNKNOWN_MEMBER_ID);

    const late = join('m4');
    driven.pass(1_000);
    third.beat();
    for (let round = 0; round < 6; round++) {
      driven.pass(10_000);
      late.beat();
      if (group().members.length === 2) third.beat({ topicPartitions: null }); // alive, and holds on to it
    }
    expect(settle(late)).toEqual(['t0 t1 t2']);
    late.beat({ memberEpoch: -1 });
    expect(group()).toMatchObject({ groupState: 'Empty', members: [] });
    expect(group().groupEpoch).toBe(group().assignmentEpoch);
    expect(join('m5').partitions).toBe('t0 t1 t2');
  });

  test('a heartbeat costs no record and moves no deadline', () => {
    const { driven, join, settle } = groupWithTopic();
    const members = ['m1', 'm2'].map((id) => join(id));
    settle(...members);
    const [records, deadline] = [driven.records.length, driven.shard.nextDeadline()];
    driven.pass(5_000);
    for (const member of members) member.beat({ topicPartitions: null });
    expect([driven.records.length, driven.shard.nextDeadline()]).toEqual([records, deadline]);
  });

  test('a static member finds its place again, and nobody else notices', () => {
    const { driven, join, settle, group } = groupWithTopic();
    const other = join('m1');
    const before = join('m2', { instanceId: 'i' });
    const [, partitions] = settle(other, before);
    expect(new TrialMember(driven, 'm3', { instanceId: 'i' }).beat().errorCode).toBe(Errors.UNRELEASED_INSTANCE_ID);
    const { groupEpoch } = group();
    expect(before.beat({ memberEpoch: -2 }).memberEpoch).toBe(-2);
    settle(other);
    const after = join('m3', { instanceId: 'i' });
    expect([after.partitions, group().groupEpoch, group().members.length]).toEqual([partitions, groupEpoch, 2]);
    const stale = { memberId: 'm2', memberEpoch: 2, instanceId: 'i' };
    expect(after.beat(stale).errorCode).toBe(Errors.FENCED_INSTANCE_ID);
    after.beat({ memberEpoch: -2 });
    for (let round = 0; round < 12; round++) settle(other);
    expect(settle(other)).toEqual(['t0 t1 t2 t3']);
  });

  test('range is for those that ask for it', () => {
    const { driven, join, settle, group } = groupWithTopic(2);
    driven.createTopic('u', 2);
    const joining = { subscribedTopicNames: ['t', 'u'], serverAssignor: 'range' };
    expect(settle(join('m1', joining), join('m2', joining))).toEqual(['t0 u0', 't1 u1']);
    expect(group().assignorName).toBe('range');
  });
});

describe('requests', () => {
  const joining: Joining = {
    memberId: 'x',
    memberEpoch: 0,
    rebalanceTimeoutMs: 1,
    subscribedTopicNames: ['t'],
    topicPartitions: [],
  };

  test.each<[string, Joining, number]>([
    ['an empty group id', { ...joining, groupId: '' }, Errors.INVALID_REQUEST],
    ['an empty instance id', { ...joining, instanceId: '' }, Errors.INVALID_REQUEST],
    ['an empty rack', { ...joining, rackId: ' ' }, Errors.INVALID_REQUEST],
    ['no member id', { ...joining, memberId: '' }, Errors.INVALID_REQUEST],
    ['an epoch without meaning', { memberEpoch: -3 }, Errors.INVALID_REQUEST],
    ['a dynamic member that leaves for a while', { memberEpoch: -2 }, Errors.INVALID_REQUEST],
    ['no rebalance timeout', { ...joining, rebalanceTimeoutMs: -1 }, Errors.INVALID_REQUEST],
    ['no subscription', { ...joining, subscribedTopicNames: null }, Errors.INVALID_REQUEST],
    [
      'partitions before the first',
      { ...joining, topicPartitions: [{ topicId: 'AAAAAAAAAAAAAAAAAAAABw' as never, partitions: [0] }] },
      Errors.INVALID_REQUEST,
    ],
    ['an unknown assignor', { ...joining, serverAssignor: 'sticky' }, Errors.UNSUPPORTED_ASSIGNOR],
    ['a pattern that is none', { memberEpoch: 1, subscribedTopicRegex: '(' }, Errors.INVALID_REGULAR_EXPRESSION],
    ['another group', { groupId: 'other', memberEpoch: 1 }, Errors.GROUP_ID_NOT_FOUND],
    ['a member too many', joining, Errors.GROUP_MAX_SIZE_REACHED],
    ['an instance id that nobody has', { instanceId: 'i' }, Errors.UNKNOWN_MEMBER_ID],
    [
      'an instance id that it did not join with',
      { ...joining, memberId: 'm1', instanceId: 'i' },
      Errors.INVALID_REQUEST,
    ],
    ['an unknown member', { memberId: 'x', memberEpoch: 1 }, Errors.UNKNOWN_MEMBER_ID],
    ['an unknown member that leaves', { memberId: 'x', memberEpoch: -1 }, Errors.UNKNOWN_MEMBER_ID],
    ['an epoch to come', { memberEpoch: 9 }, Errors.FENCED_MEMBER_EPOCH],
  ])('%s is refused, and changes nothing', (_, changes, error) => {
    const { driven, join } = groupWithTopic(4, { 'group.consumer.max.size': 1 });
    const member = join('m1');
    const before = driven.records.length;
    const { errorCode, errorMessage } = member.beat(changes);
    expect([errorCode, driven.records.length]).toEqual([error, before]);
    expect(errorMessage).toMatch(/\.$/);
    expect(member.beat().errorCode).toBe(0);
  });

  test('an older client is given its member id', () => {
    const { driven } = groupWithTopic();
    const member = new TrialMember(driven, '');
    const { memberId, errorCode } = member.beat({}, { version: 0 });
    expect([errorCode, memberId?.length]).toEqual([0, 22]);
    expect(member.beat({ memberId: memberId! }, { version: 0 }).errorCode).toBe(0);
  });

  test('a member that missed an answer gets it again, be it twice, and nothing moves on meanwhile', () => {
    const { driven, join, settle, group } = groupWithTopic();
    const [first, second] = [join('m1'), join('m2')];
    settle(first, second);
    second.beat({ memberEpoch: -1 });
    driven.pass(1_000);
    const topicPartitions = [{ topicId: driven.image.topicNamed('t')!.id, partitions: [0, 1] }];
    const whole = { memberEpoch: 2, rebalanceTimeoutMs: 60_000, subscribedTopicNames: ['t'], topicPartitions };
    const told = first.beat(whole);
    expect(told).toMatchObject({ errorCode: 0, memberEpoch: 3 });
    join('m3');
    driven.pass(1_000);
    expect(group().assignmentEpoch).toBe(4);
    for (let lost = 0; lost < 2; lost++) expect(first.beat(whole)).toEqual(told);
    const others = [{ ...topicPartitions[0]!, partitions: [0, 1, 7] }];
    for (const owned of [null, others])
      expect(first.beat({ ...whole, topicPartitions: owned }).errorCode).toBe(Errors.FENCED_MEMBER_EPOCH);
    first.settle();
    expect([first.epoch, first.partitions.split(' ').length]).toEqual([4, 2]);
    expect(first.beat({ ...whole, memberEpoch: 2 }).errorCode).toBe(Errors.FENCED_MEMBER_EPOCH);
  });

  test('what a client has given up with its connection is not heard any more', () => {
    const { driven, join } = groupWithTopic();
    const member = join('m1');
    member.beat({}, { client: { connection: 3 } });
    const records = driven.records.length;
    expect(member.beat({ memberEpoch: -1 }, { client: { connection: 2 } }).errorCode).toBe(
      Errors.COORDINATOR_NOT_AVAILABLE,
    );
    expect(driven.records.length).toBe(records);
    expect(member.beat({ memberEpoch: -1 }, { client: { connection: 3 } }).errorCode).toBe(0);
    // A copy of the first heartbeat must not bring it back.
    expect(new TrialMember(driven, 'm1').beat().errorCode).toBe(Errors.COORDINATOR_NOT_AVAILABLE);
  });

  test('a member that lost its place begins again under its old id', () => {
    const { join, settle, group } = groupWithTopic();
    const [first, second] = [join('m1'), join('m2')];
    const [, partitions] = settle(first, second);
    const { groupEpoch } = group();
    const again = join('m2');
    expect([again.partitions, again.epoch, group().groupEpoch]).toEqual([partitions, groupEpoch, groupEpoch]);
  });

  test('a group may have settings of its own, within the bounds of the node', () => {
    const { driven, join, group } = groupWithTopic();
    const set = (name: string, value: string) =>
      driven.changeImage([
        metadataRecord('ConfigRecord', { resourceType: ResourceType.GROUP, resourceName: 'g', name, value }),
      ]);
    set('consumer.heartbeat.interval.ms', '7000');
    set('consumer.session.timeout.ms', '50000');
    const member = join('m1');
    expect(member.beat().heartbeatIntervalMs).toBe(7_000);
    driven.pass(49_999);
    expect(group().members.length).toBe(1);
    driven.pass(1);
    expect(group().members.length).toBe(0);
    set('consumer.heartbeat.interval.ms', '1');
    expect(join('m1').beat().heartbeatIntervalMs).toBe(5_000);
  });
});

describe('topics', () => {
  test('a group follows its topics as they come, grow and go, and no others', () => {
    const { driven, join, settle, group } = groupWithTopic(1);
    const member = join('m1', { subscribedTopicNames: ['t', 'u'] });
    expect(member.partitions).toBe('t0');
    driven.createTopic('v');
    expect([settle(member), group().groupEpoch]).toEqual([['t0'], 1]);
    driven.createTopic('u', 2);
    expect([settle(member), group().groupEpoch]).toEqual([['t0 u0 u1'], 2]);
    driven.deleteTopic('t');
    expect([settle(member), group().groupEpoch]).toEqual([['u0 u1'], 3]);
    driven.createTopic('t', 2);
    expect(settle(member)).toEqual(['u0 u1 t0 t1']);
  });

  test('topics dropped from a subscription are given up at once', () => {
    const { driven, join, settle } = groupWithTopic(2);
    driven.createTopic('u', 2);
    const both = { subscribedTopicNames: ['t', 'u'] };
    const members = [join('m1', both), join('m2', both)] as const;
    expect(settle(...members)).toEqual(['t0 u0', 't1 u1']);
    members[0].beat({ subscribedTopicNames: ['u'] });
    expect(members[0].partitions).toBe('u0');
    expect(settle(...members)).toEqual(['u0 u1', 't1 t0'].map((each) => each.split(' ').sort().join(' ')));
  });

  test('a pattern stands for whole names, also of topics to come', () => {
    const { driven, join, settle, group } = groupWithTopic(1);
    driven.createTopic('to');
    const member = join('m1', { subscribedTopicNames: null, subscribedTopicRegex: 't|__.*' });
    expect([member.partitions, group().members[0]?.subscribedTopicRegex]).toEqual(['t0', 't|__.*']);
    driven.createTopic('__mine');
    driven.pass(10_000);
    expect(settle(member)).toEqual(['t0 __mine0']);
    const { groupEpoch } = group();
    driven.createTopic('other');
    driven.pass(20_000);
    expect([settle(member), group().groupEpoch]).toEqual([['t0 __mine0'], groupEpoch]);
    member.beat({ subscribedTopicRegex: 'nothing' });
    expect(settle(member)).toEqual(['']);
    member.beat({ subscribedTopicRegex: '', subscribedTopicNames: ['to'] });
    expect(settle(member)).toEqual(['to0']);
  });

  test('a pattern that takes long is resolved in slices, and its member keeps what it has until then', () => {
    const { driven, join, settle } = groupWithTopic(1);
    for (let index = 0; index < 30; index++) driven.createTopic(`topic${'x'.repeat(index)}`);
    const [member, other] = [join('m1'), join('m2', { subscribedTopicNames: ['u'] })] as const;
    expect(settle(member, other)).toEqual(['t0', '']);
    member.beat({ subscribedTopicNames: [], subscribedTopicRegex: '([a-z]?){900}7' });
    expect(member.partitions).toBe('t0');
    other.beat({ subscribedTopicNames: ['t'] });
    driven.pass(1_000);
    expect(member.beat().errorCode).toBe(0);
    driven.createTopic('lucky7');
    driven.pass(20_000);
    expect(settle(member, other)).toEqual(['lucky70', 't0']);
  });
});

describe('offsets', () => {
  function commitAs(driven: DrivenShard, member: { readonly id: string; readonly epoch: number }, version = 9) {
    return (...partitions: readonly number[]) => {
      const request = {
        groupId: 'g',
        memberId: member.id,
        generationIdOrMemberEpoch: member.epoch,
        topics: [
          {
            name: 't',
            partitions: partitions.map((partitionIndex) => ({
              partitionIndex,
              committedOffset: 1,
              committedMetadata: '',
            })),
          },
        ],
      };
      const { topics } = driven.call('offsetCommit', request, { version });
      return topics[0]!.partitions.map(({ errorCode }) => errorCode);
    };
  }

  test('a member commits for what it has, and for nobody else', () => {
    const { driven, join, settle } = groupWithTopic();
    const [first, second] = [join('m1'), join('m2')] as const;
    settle(first, second);
    expect(commitAs(driven, first)(0, 1)).toEqual([0, 0]);
    expect(commitAs(driven, first)(0, 2)).toEqual([0, Errors.UNKNOWN_MEMBER_ID]);
    expect(commitAs(driven, first, 8)(0)).toEqual([Errors.UNSUPPORTED_VERSION]);
    expect(commitAs(driven, { id: 'm1', epoch: 3 })(0)).toEqual([Errors.STALE_MEMBER_EPOCH]);
    expect(commitAs(driven, { id: 'm1', epoch: 1 })(0, 2)).toEqual([0, Errors.STALE_MEMBER_EPOCH]);
    expect(commitAs(driven, { id: 'm2', epoch: 1 })(2)).toEqual([Errors.STALE_MEMBER_EPOCH]);
    expect(commitAs(driven, { id: '', epoch: -1 })(0)).toEqual([Errors.UNKNOWN_MEMBER_ID]);
    expect(commitAs(driven, { id: 'x', epoch: 1 })(0)).toEqual([Errors.UNKNOWN_MEMBER_ID]);
    for (const member of [first, second]) member.beat({ memberEpoch: -1 });
    expect(commitAs(driven, { id: '', epoch: -1 })(0)).toEqual([0]);
  });

  test('a member may still commit what it has to give up', () => {
    const { driven, join } = groupWithTopic();
    const first = join('m1');
    join('m2');
    driven.pass(1_000);
    first.beat();
    expect(first.partitions).toBe('t0 t1');
    expect(commitAs(driven, first)(0, 3)).toEqual([0, 0]);
  });

  test('offsets are read by members of today', () => {
    const { driven, join } = groupWithTopic();
    const { epoch } = join('m1');
    const fetch = (memberId: string | null, memberEpoch: number) =>
      driven.call('offsetFetch', { groupId: 'g', memberId, memberEpoch, topics: null, requireStable: false }).errorCode;
    expect([fetch(null, -1), fetch('m1', epoch), fetch('m1', 9), fetch('x', 1)]).toEqual([
      0,
      0,
      Errors.STALE_MEMBER_EPOCH,
      Errors.UNKNOWN_MEMBER_ID,
    ]);
  });
});

describe('administration', () => {
  test('a group is described and listed with what its members have and shall have', () => {
    const { driven, join, group } = groupWithTopic(2);
    join('m1', { rackId: 'r' });
    join('m2', { instanceId: 'i' });
    driven.pass(1_000);
    const topicId = driven.image.topicNamed('t')!.id;
    const part = (...partitions: number[]) => ({ topicPartitions: [{ topicId, topicName: 't', partitions }] });
    expect(group()).toMatchObject({
      errorCode: 0,
      groupId: 'g',
      groupState: 'Reconciling',
      groupEpoch: 2,
      assignmentEpoch: 2,
      assignorName: 'uniform',
      members: [
        {
          memberId: 'm1',
          instanceId: null,
          rackId: 'r',
          memberEpoch: 1,
          clientHost: '/127.0.0.1',
          clientId: 'test',
          assignment: part(0, 1),
          targetAssignment: part(0),
          memberType: 1,
        },
        {
          memberId: 'm2',
          instanceId: 'i',
          memberEpoch: 1,
          subscribedTopicNames: ['t'],
          assignment: { topicPartitions: [] },
          targetAssignment: part(1),
        },
      ],
    });
    expect(driven.call('listGroups', { statesFilter: ['reconciling'], typesFilter: ['consumer'] })).toEqual([
      { groupId: 'g', protocolType: 'consumer', groupState: 'Reconciling', groupType: 'consumer' },
    ]);
    expect(driven.call('describeConsumerGroup', { groupId: 'x' })).toMatchObject({
      errorCode: Errors.GROUP_ID_NOT_FOUND,
      groupState: '',
    });
  });

  test('a deleted group leaves nothing behind', () => {
    const { driven, join, group } = groupWithTopic();
    const member = join('m1', { subscribedTopicNames: null, subscribedTopicRegex: 't' });
    expect(driven.call('deleteGroup', { groupId: 'g' }).errorCode).toBe(Errors.NON_EMPTY_GROUP);
    member.beat({ memberEpoch: -1 });
    expect(driven.call('deleteGroup', { groupId: 'g' }).errorCode).toBe(0);
    const last = new Map(driven.records.map((record) => [JSON.stringify([record.type, record.key]), record.value]));
    expect([...last.values()].filter((value) => value !== null)).toEqual([]);
    for (const _ of [1, 2]) {
      expect(group().errorCode).toBe(Errors.GROUP_ID_NOT_FOUND);
      driven.failOver();
    }
  });
});
