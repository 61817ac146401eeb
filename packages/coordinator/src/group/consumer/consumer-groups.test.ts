import { Errors } from '@moldau/core';
import { metadataRecord, type RequestInputOf } from '@moldau/kafka-protocol';
import { ResourceType } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { FakeMember } from '../../testing/fake-member.ts';
import { GroupShardHarness } from '../../testing/group-shard-harness.ts';

type Joining = Partial<RequestInputOf<'consumerGroupHeartbeat'>>;

function groupWithTopic(partitions = 4, configuration: ConstructorParameters<typeof GroupShardHarness>[0] = {}) {
  const harness = new GroupShardHarness(configuration);
  harness.createTopic('t', partitions);
  const join = (id: string, joining?: Joining) => {
    const member = new FakeMember(harness, id, joining);
    member.heartbeat();
    return member;
  };
  const settle = (...members: readonly FakeMember[]) => {
    for (let round = 0; round < 4; round++) {
      harness.advance(1_000);
      for (const member of members) member.heartbeat();
    }
    return members.map(({ partitions }) => partitions);
  };
  const group = () => harness.call('describeConsumerGroup', { groupId: 'g' });
  return { harness, join, settle, group };
}

describe('members', () => {
  test('the first member gets all partitions at once, and the next gets its share once that is revoked', () => {
    const { harness, join, group } = groupWithTopic();
    const first = join('m1');
    expect([first.epoch, first.partitions, group().groupState]).toEqual([1, 't0 t1 t2 t3', 'Stable']);

    const second = join('m2');
    expect([second.epoch, second.partitions, group().groupState]).toEqual([1, '', 'Assigning']);
    first.heartbeat();
    expect(first.partitions).toBe('t0 t1 t2 t3');
    harness.advance(1_000);
    expect([group().groupEpoch, group().assignmentEpoch, group().groupState]).toEqual([2, 2, 'Reconciling']);
    second.heartbeat();
    expect([second.epoch, second.partitions]).toEqual([2, '']);
    first.heartbeat(); // It learns what to revoke, still in its old epoch.
    expect([first.epoch, first.partitions]).toEqual([1, 't0 t1']);
    second.heartbeat();
    expect(second.partitions).toBe('');
    first.heartbeat(); // It confirms the revocation.
    second.heartbeat();
    expect([first.epoch, second.epoch, second.partitions]).toEqual([2, 2, 't2 t3']);
    expect(group().groupState).toBe('Stable');
  });

  test('simultaneous joins cause one target assignment', () => {
    const { harness, join, settle, group } = groupWithTopic(12, { 'group.consumer.assignment.interval.ms': 500 });
    const members = ['m1', 'm2', 'm3', 'm4'].map((id) => join(id));
    harness.advance(500);
    expect([group().groupEpoch, group().assignmentEpoch]).toEqual([4, 4]);
    const parts = settle(...members).map((partitions) => partitions.split(' ').length);
    expect(parts).toEqual([3, 3, 3, 3]);
    const targets = harness.records.filter(({ type }) => type === 'ConsumerGroupTargetAssignmentMetadata');
    expect(targets.length).toBe(2);
  });

  test('partitions are reassigned when a member leaves, dies or fails to revoke', () => {
    const { harness, join, settle, group } = groupWithTopic(3);
    const members = ['m1', 'm2', 'm3'].map((id) => join(id));
    const [first, second, third] = members as [FakeMember, FakeMember, FakeMember];
    expect(settle(...members)).toEqual(['t0', 't1', 't2']);
    expect(first.heartbeat({ memberEpoch: -1 })).toMatchObject({ errorCode: 0, memberEpoch: -1, assignment: null });
    expect(settle(second, third).join(' ').split(' ').sort()).toEqual(['t0', 't1', 't2']);
    for (let round = 0; round < 12; round++) settle(third);
    expect(settle(third)).toEqual(['t0 t1 t2']);
    expect(second.heartbeat().errorCode).toBe(Errors.UNKNOWN_MEMBER_ID);

    const late = join('m4');
    harness.advance(1_000);
    third.heartbeat();
    for (let round = 0; round < 6; round++) {
      harness.advance(10_000);
      late.heartbeat();
      if (group().members.length === 2) third.heartbeat({ topicPartitions: null }); // It stays alive but never revokes.
    }
    expect(settle(late)).toEqual(['t0 t1 t2']);
    late.heartbeat({ memberEpoch: -1 });
    expect(group()).toMatchObject({ groupState: 'Empty', members: [] });
    expect(group().groupEpoch).toBe(group().assignmentEpoch);
    expect(join('m5').partitions).toBe('t0 t1 t2');
  });

  test('a heartbeat costs no record and moves no deadline', () => {
    const { harness, join, settle } = groupWithTopic();
    const members = ['m1', 'm2'].map((id) => join(id));
    settle(...members);
    const [records, deadline] = [harness.records.length, harness.shard.nextDeadline()];
    harness.advance(5_000);
    for (const member of members) member.heartbeat({ topicPartitions: null });
    expect([harness.records.length, harness.shard.nextDeadline()]).toEqual([records, deadline]);
  });

  test('a restarted static member keeps its partitions without a rebalance', () => {
    const { harness, join, settle, group } = groupWithTopic();
    const other = join('m1');
    const before = join('m2', { instanceId: 'i' });
    const [, partitions] = settle(other, before);
    expect(new FakeMember(harness, 'm3', { instanceId: 'i' }).heartbeat().errorCode).toBe(
      Errors.UNRELEASED_INSTANCE_ID,
    );
    const { groupEpoch } = group();
    expect(before.heartbeat({ memberEpoch: -2 }).memberEpoch).toBe(-2);
    settle(other);
    const after = join('m3', { instanceId: 'i' });
    expect([after.partitions, group().groupEpoch, group().members.length]).toEqual([partitions, groupEpoch, 2]);
    const stale = { memberId: 'm2', memberEpoch: 2, instanceId: 'i' };
    expect(after.heartbeat(stale).errorCode).toBe(Errors.FENCED_INSTANCE_ID);
    after.heartbeat({ memberEpoch: -2 });
    for (let round = 0; round < 12; round++) settle(other);
    expect(settle(other)).toEqual(['t0 t1 t2 t3']);
  });

  test('the range assignor is used when members request it', () => {
    const { harness, join, settle, group } = groupWithTopic(2);
    harness.createTopic('u', 2);
    const joining = { subscribedTopicNames: ['t', 'u'], serverAssignor: 'range' };
    expect(settle(join('m1', joining), join('m2', joining))).toEqual(['t0 u0', 't1 u1']);
    expect(group().assignorName).toBe('range');
  });

  test('a copartitioned group is stable although a partition is unassigned', () => {
    const { harness, join, settle, group } = groupWithTopic(2);
    harness.createTopic('u', 2);
    const first = join('m1', { subscribedTopicNames: ['t', 'u'], serverAssignor: 'copartitioned' });
    expect(settle(first, join('m2', { subscribedTopicNames: ['t'] }))).toEqual(['t0 u0', 't1']);
    expect(group()).toMatchObject({ assignorName: 'copartitioned', groupState: 'Stable' });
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
    ['an unknown instance id', { instanceId: 'i' }, Errors.UNKNOWN_MEMBER_ID],
    [
      'an instance id that it did not join with',
      { ...joining, memberId: 'm1', instanceId: 'i' },
      Errors.INVALID_REQUEST,
    ],
    ['an unknown member', { memberId: 'x', memberEpoch: 1 }, Errors.UNKNOWN_MEMBER_ID],
    ['an unknown member that leaves', { memberId: 'x', memberEpoch: -1 }, Errors.UNKNOWN_MEMBER_ID],
    ['an epoch to come', { memberEpoch: 9 }, Errors.FENCED_MEMBER_EPOCH],
  ])('%s is rejected and changes nothing', (_, changes, error) => {
    const { harness, join } = groupWithTopic(4, { 'group.consumer.max.size': 1 });
    const member = join('m1');
    const before = harness.records.length;
    const { errorCode, errorMessage } = member.heartbeat(changes);
    expect([errorCode, harness.records.length]).toEqual([error, before]);
    expect(errorMessage).toMatch(/\.$/);
    expect(member.heartbeat().errorCode).toBe(0);
  });

  test('an older client is given its member id', () => {
    const { harness } = groupWithTopic();
    const member = new FakeMember(harness, '');
    const { memberId, errorCode } = member.heartbeat({}, { version: 0 });
    expect([errorCode, memberId?.length]).toEqual([0, 22]);
    expect(member.heartbeat({ memberId: memberId! }, { version: 0 }).errorCode).toBe(0);
  });

  test('a lost response is repeated, even twice, and the member does not advance meanwhile', () => {
    const { harness, join, settle, group } = groupWithTopic();
    const [first, second] = [join('m1'), join('m2')];
    settle(first, second);
    second.heartbeat({ memberEpoch: -1 });
    harness.advance(1_000);
    const topicPartitions = [{ topicId: harness.image.topicNamed('t')!.id, partitions: [0, 1] }];
    const whole = { memberEpoch: 2, rebalanceTimeoutMs: 60_000, subscribedTopicNames: ['t'], topicPartitions };
    const response = first.heartbeat(whole);
    expect(response).toMatchObject({ errorCode: 0, memberEpoch: 3 });
    join('m3');
    harness.advance(1_000);
    expect(group().assignmentEpoch).toBe(4);
    for (let lost = 0; lost < 2; lost++) expect(first.heartbeat(whole)).toEqual(response);
    const others = [{ ...topicPartitions[0]!, partitions: [0, 1, 7] }];
    for (const owned of [null, others])
      expect(first.heartbeat({ ...whole, topicPartitions: owned }).errorCode).toBe(Errors.FENCED_MEMBER_EPOCH);
    first.settle();
    expect([first.epoch, first.partitions.split(' ').length]).toEqual([4, 2]);
    expect(first.heartbeat({ ...whole, memberEpoch: 2 }).errorCode).toBe(Errors.FENCED_MEMBER_EPOCH);
  });

  test('a heartbeat on an older connection is rejected', () => {
    const { harness, join } = groupWithTopic();
    const member = join('m1');
    member.heartbeat({}, { client: { connection: 3 } });
    const records = harness.records.length;
    expect(member.heartbeat({ memberEpoch: -1 }, { client: { connection: 2 } }).errorCode).toBe(
      Errors.COORDINATOR_NOT_AVAILABLE,
    );
    expect(harness.records.length).toBe(records);
    expect(member.heartbeat({ memberEpoch: -1 }, { client: { connection: 3 } }).errorCode).toBe(0);
    // A copy of the first heartbeat must not bring it back.
    expect(new FakeMember(harness, 'm1').heartbeat().errorCode).toBe(Errors.COORDINATOR_NOT_AVAILABLE);
  });

  test("a commit on an older stream of the SDK is rejected, but not one on a Kafka client's other connection", () => {
    const { harness, join } = groupWithTopic();
    const member = join('m1');
    member.heartbeat({}, { client: { connection: 3 } });
    const topics = [{ name: 't', partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] }];
    const request = { groupId: 'g', memberId: 'm1', generationIdOrMemberEpoch: member.epoch, topics };
    const commit = (connection: number, commitsOnMemberStream: boolean) =>
      harness.call('offsetCommit', request, { client: { connection, commitsOnMemberStream } }).topics[0]!.partitions[0]!
        .errorCode;
    const records = harness.records.length;
    expect(commit(2, true)).toBe(Errors.COORDINATOR_NOT_AVAILABLE);
    expect(harness.records.length).toBe(records);
    expect([commit(3, true), commit(4, true), commit(2, false)]).toEqual([0, 0, 0]);
  });

  test('a member can rejoin with its old id', () => {
    const { join, settle, group } = groupWithTopic();
    const [first, second] = [join('m1'), join('m2')];
    const [, partitions] = settle(first, second);
    const { groupEpoch } = group();
    const again = join('m2');
    expect([again.partitions, again.epoch, group().groupEpoch]).toEqual([partitions, groupEpoch, groupEpoch]);
  });

  test('a group may have settings of its own, within the bounds of the node', () => {
    const { harness, join, group } = groupWithTopic();
    const set = (name: string, value: string) =>
      harness.changeImage([
        metadataRecord('ConfigRecord', { resourceType: ResourceType.GROUP, resourceName: 'g', name, value }),
      ]);
    set('consumer.heartbeat.interval.ms', '7000');
    set('consumer.session.timeout.ms', '50000');
    const member = join('m1');
    expect(member.heartbeat().heartbeatIntervalMs).toBe(7_000);
    harness.advance(49_999);
    expect(group().members.length).toBe(1);
    harness.advance(1);
    expect(group().members.length).toBe(0);
    set('consumer.heartbeat.interval.ms', '1');
    expect(join('m1').heartbeat().heartbeatIntervalMs).toBe(5_000);
  });
});

describe('topics', () => {
  test('assignments follow the creation and deletion of subscribed topics only', () => {
    const { harness, join, settle, group } = groupWithTopic(1);
    const member = join('m1', { subscribedTopicNames: ['t', 'u'] });
    expect(member.partitions).toBe('t0');
    harness.createTopic('v');
    expect([settle(member), group().groupEpoch]).toEqual([['t0'], 1]);
    harness.createTopic('u', 2);
    expect([settle(member), group().groupEpoch]).toEqual([['t0 u0 u1'], 2]);
    harness.deleteTopic('t');
    expect([settle(member), group().groupEpoch]).toEqual([['u0 u1'], 3]);
    harness.createTopic('t', 2);
    expect(settle(member)).toEqual(['u0 u1 t0 t1']);
  });

  test('topics dropped from a subscription are revoked at once', () => {
    const { harness, join, settle } = groupWithTopic(2);
    harness.createTopic('u', 2);
    const both = { subscribedTopicNames: ['t', 'u'] };
    const members = [join('m1', both), join('m2', both)] as const;
    expect(settle(...members)).toEqual(['t0 u0', 't1 u1']);
    members[0].heartbeat({ subscribedTopicNames: ['u'] });
    expect(members[0].partitions).toBe('u0');
    expect(settle(...members)).toEqual(['u0 u1', 't1 t0'].map((each) => each.split(' ').sort().join(' ')));
  });

  test('a pattern matches whole names, including those of later topics', () => {
    const { harness, join, settle, group } = groupWithTopic(1);
    harness.createTopic('to');
    const member = join('m1', { subscribedTopicNames: null, subscribedTopicRegex: 't|__.*' });
    expect([member.partitions, group().members[0]?.subscribedTopicRegex]).toEqual(['t0', 't|__.*']);
    harness.createTopic('__mine');
    harness.advance(10_000);
    expect(settle(member)).toEqual(['t0 __mine0']);
    const { groupEpoch } = group();
    harness.createTopic('other');
    harness.advance(20_000);
    expect([settle(member), group().groupEpoch]).toEqual([['t0 __mine0'], groupEpoch]);
    member.heartbeat({ subscribedTopicRegex: 'nothing' });
    expect(settle(member)).toEqual(['']);
    member.heartbeat({ subscribedTopicRegex: '', subscribedTopicNames: ['to'] });
    expect(settle(member)).toEqual(['to0']);
  });

  test('an expensive pattern is resolved incrementally, and its member keeps its partitions until then', () => {
    const { harness, join, settle } = groupWithTopic(1);
    for (let index = 0; index < 30; index++) harness.createTopic(`topic${'x'.repeat(index)}`);
    const [member, other] = [join('m1'), join('m2', { subscribedTopicNames: ['u'] })] as const;
    expect(settle(member, other)).toEqual(['t0', '']);
    member.heartbeat({ subscribedTopicNames: [], subscribedTopicRegex: '([a-z]?){900}7' });
    expect(member.partitions).toBe('t0');
    other.heartbeat({ subscribedTopicNames: ['t'] });
    harness.advance(1_000);
    expect(member.heartbeat().errorCode).toBe(0);
    harness.createTopic('lucky7');
    harness.advance(20_000);
    expect(settle(member, other)).toEqual(['lucky70', 't0']);
  });
});

describe('offsets', () => {
  function commitAs(harness: GroupShardHarness, member: { readonly id: string; readonly epoch: number }, version = 9) {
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
      const { topics } = harness.call('offsetCommit', request, { version });
      return topics[0]!.partitions.map(({ errorCode }) => errorCode);
    };
  }

  test('a member cannot commit for partitions of other members', () => {
    const { harness, join, settle } = groupWithTopic();
    const [first, second] = [join('m1'), join('m2')] as const;
    settle(first, second);
    expect(commitAs(harness, first)(0, 1)).toEqual([0, 0]);
    expect(commitAs(harness, first)(0, 2)).toEqual([0, Errors.UNKNOWN_MEMBER_ID]);
    expect(commitAs(harness, first, 8)(0)).toEqual([Errors.UNSUPPORTED_VERSION]);
    expect(commitAs(harness, { id: 'm1', epoch: 3 })(0)).toEqual([Errors.STALE_MEMBER_EPOCH]);
    expect(commitAs(harness, { id: 'm1', epoch: 1 })(0, 2)).toEqual([0, Errors.STALE_MEMBER_EPOCH]);
    expect(commitAs(harness, { id: 'm2', epoch: 1 })(2)).toEqual([Errors.STALE_MEMBER_EPOCH]);
    expect(commitAs(harness, { id: '', epoch: -1 })(0)).toEqual([Errors.UNKNOWN_MEMBER_ID]);
    expect(commitAs(harness, { id: 'x', epoch: 1 })(0)).toEqual([Errors.UNKNOWN_MEMBER_ID]);
    for (const member of [first, second]) member.heartbeat({ memberEpoch: -1 });
    expect(commitAs(harness, { id: '', epoch: -1 })(0)).toEqual([0]);
  });

  test('a member can commit for partitions that are pending revocation', () => {
    const { harness, join } = groupWithTopic();
    const first = join('m1');
    join('m2');
    harness.advance(1_000);
    first.heartbeat();
    expect(first.partitions).toBe('t0 t1');
    expect(commitAs(harness, first)(0, 3)).toEqual([0, 0]);
  });

  test('OffsetFetch validates the member id and epoch', () => {
    const { harness, join } = groupWithTopic();
    const { epoch } = join('m1');
    const fetch = (memberId: string | null, memberEpoch: number) =>
      harness.call('offsetFetch', { groupId: 'g', memberId, memberEpoch, topics: null, requireStable: false })
        .errorCode;
    expect([fetch(null, -1), fetch('m1', epoch), fetch('m1', 9), fetch('x', 1)]).toEqual([
      0,
      0,
      Errors.STALE_MEMBER_EPOCH,
      Errors.UNKNOWN_MEMBER_ID,
    ]);
  });
});

describe('administration', () => {
  test('a group is described and listed with its current and target assignments', () => {
    const { harness, join, group } = groupWithTopic(2);
    join('m1', { rackId: 'r' });
    join('m2', { instanceId: 'i' });
    harness.advance(1_000);
    const topicId = harness.image.topicNamed('t')!.id;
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
    expect(harness.call('listGroups', { statesFilter: ['reconciling'], typesFilter: ['consumer'] })).toEqual([
      { groupId: 'g', protocolType: 'consumer', groupState: 'Reconciling', groupType: 'consumer' },
    ]);
    expect(harness.call('describeConsumerGroup', { groupId: 'x' })).toMatchObject({
      errorCode: Errors.GROUP_ID_NOT_FOUND,
      groupState: '',
    });
  });

  test('a deleted group leaves nothing behind', () => {
    const { harness, join, group } = groupWithTopic();
    const member = join('m1', { subscribedTopicNames: null, subscribedTopicRegex: 't' });
    expect(harness.call('deleteGroup', { groupId: 'g' }).errorCode).toBe(Errors.NON_EMPTY_GROUP);
    member.heartbeat({ memberEpoch: -1 });
    expect(harness.call('deleteGroup', { groupId: 'g' }).errorCode).toBe(0);
    const last = new Map(harness.records.map((record) => [JSON.stringify([record.type, record.key]), record.value]));
    expect([...last.values()].filter((value) => value !== null)).toEqual([]);
    for (const _ of [1, 2]) {
      expect(group().errorCode).toBe(Errors.GROUP_ID_NOT_FOUND);
      harness.failOver();
    }
  });
});
