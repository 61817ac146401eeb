import { Errors } from '@moldau/core';
import { writeSubscription } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import { FakeClassicMember } from '../../testing/fake-classic-member.ts';
import { FakeMember } from '../../testing/fake-member.ts';
import { GroupShardHarness } from '../../testing/group-shard-harness.ts';

function joinClassic(harness: GroupShardHarness) {
  const protocols = [{ name: 'range', metadata: Buffer.alloc(0) }];
  const request = { groupId: 'g', memberId: '', sessionTimeoutMs: 10_000, protocolType: 'consumer', protocols };
  return harness.send('joinGroup', request, { version: 0 });
}

test('an empty group changes its protocol with the next member, and keeps its offsets', () => {
  const harness = new GroupShardHarness();
  harness.createTopic('t', 2);
  const partitions = [{ partitionIndex: 0, committedOffset: 5, committedMetadata: '' }];
  const request = { groupId: 'g', memberId: '', generationIdOrMemberEpoch: -1, topics: [{ name: 't', partitions }] };
  harness.call('offsetCommit', request);
  const kept = () => {
    const overrides = { groupId: 'g', memberId: null, memberEpoch: -1, topics: null, requireStable: false };
    return harness.call('offsetFetch', overrides).topics[0]?.partitions[0]?.committedOffset;
  };
  const types = () =>
    harness.call('listGroups', { statesFilter: [], typesFilter: [] }).map(({ groupType }) => groupType);

  for (const _ of [1, 2]) {
    const { memberId } = joinClassic(harness).reply!;
    expect([memberId.length > 0, types(), kept()]).toEqual([true, ['classic'], 5]);
    harness.call('leaveGroup', { groupId: 'g', members: [{ memberId }] });
    harness.failOver();

    const member = new FakeMember(harness, 'm1');
    member.heartbeat();
    expect([member.partitions, types(), kept()]).toEqual(['t0 t1', ['consumer'], 5]);
    expect(joinClassic(harness).reply?.errorCode).toBe(Errors.INCONSISTENT_GROUP_PROTOCOL);
    member.heartbeat({ memberEpoch: -1 });
    harness.failOver();
  }
});

describe('an active group', () => {
  /** Runs the members for ten seconds and returns the partitions of each. */
  function live(harness: GroupShardHarness, ...members: readonly (FakeMember | FakeClassicMember)[]): string[] {
    const held = (member: FakeMember | FakeClassicMember) =>
      member instanceof FakeClassicMember
        ? [...member.held]
        : member.partitions.split(' ').filter((each) => each !== '');
    for (let second = 0; second < 10; second++) {
      harness.advance(1_000);
      for (const member of members) {
        if (member instanceof FakeClassicMember) member.step();
        else member.heartbeat();
        const all = members.flatMap(held);
        expect(new Set(all).size, `one owner for each of ${all}`).toBe(all.length);
      }
    }
    return members.map((member) => held(member).sort().join(' '));
  }

  const types = (harness: GroupShardHarness) =>
    harness.call('listGroups', { statesFilter: [], typesFilter: [] }).map(({ groupType }) => groupType);
  const sizes = (parts: readonly string[]) => parts.map((part) => part.split(' ').filter((each) => each !== '').length);

  test.each([
    ['at once', false],
    ['one by one', true],
  ])('is upgraded and downgraded online, while its classic members revoke partitions %s', (_, cooperative) => {
    const harness = new GroupShardHarness();
    harness.createTopic('t', 4);
    const [first, second, third] = Array.from({ length: 3 }, () => new FakeClassicMember(harness, cooperative));
    expect(sizes(live(harness, first!, second!))).toEqual([2, 2]);
    const { generation } = first!;

    const consumer = new FakeMember(harness, 'm1');
    expect(consumer.heartbeat().errorCode).toBe(0);
    expect(types(harness)).toEqual(['consumer']);
    expect(sizes(live(harness, first!, second!, consumer)).sort()).toEqual([1, 1, 2]);
    expect(harness.call('describeConsumerGroup', { groupId: 'g' }).members.map(({ memberType }) => memberType)).toEqual(
      [0, 0, 1],
    );
    harness.failOver();
    expect(sizes(live(harness, first!, second!, consumer)).sort()).toEqual([1, 1, 2]);
    expect(first!.leave()).toBe(0);
    expect(sizes(live(harness, second!, consumer))).toEqual([2, 2]);
    expect(second!.leave()).toBe(0);
    expect(sizes(live(harness, consumer))).toEqual([4]);

    expect(sizes(live(harness, third!, consumer))).toEqual([2, 2]);
    consumer.heartbeat({ memberEpoch: -1 });
    expect(types(harness)).toEqual(['classic']);
    harness.failOver();
    expect(sizes(live(harness, third!))).toEqual([4]);
    expect(third!.generation).toBeGreaterThan(generation);
    expect([first!.ends, second!.ends, third!.ends]).toEqual([1, 1, 0]); // No member was evicted; two of them left.
  });

  test('is upgraded and joined by members that label their subscriptions as KafkaJS before 2.2.2 does', () => {
    const harness = new GroupShardHarness();
    harness.createTopic('t', 6);
    const [early, late] = [new FakeClassicMember(harness), new FakeClassicMember(harness)];
    early.metadata = writeSubscription({ topics: ['t'] }, 0);
    early.metadata.writeInt16BE(1);
    late.metadata = early.metadata;
    live(harness, early);
    const consumer = new FakeMember(harness, 'm1');
    expect(consumer.heartbeat().errorCode).toBe(Errors.NONE);
    expect(sizes(live(harness, early, consumer, late))).toEqual([2, 2, 2]);
  });

  test('is upgraded in the middle of a classic rebalance', () => {
    const harness = new GroupShardHarness();
    harness.createTopic('t', 4);
    const members = [new FakeClassicMember(harness), new FakeClassicMember(harness)] as const;
    live(harness, ...members);
    const late = new FakeClassicMember(harness);
    late.step();
    members[0].step(); // It rejoins and waits.
    const consumer = new FakeMember(harness, 'm1');
    consumer.heartbeat();
    expect(sizes(live(harness, ...members, late, consumer))).toEqual([1, 1, 1, 1]);
    expect([...members, late].map(({ ends }) => ends)).toEqual([0, 0, 0]);
  });

  test('keeps the partitions of a static member that changes its protocol', () => {
    const harness = new GroupShardHarness();
    harness.createTopic('t', 4);
    const [first, other] = [new FakeClassicMember(harness, false, 'i'), new FakeClassicMember(harness)];
    const [before] = live(harness, first, other);
    const consumer = new FakeMember(harness, 'm1', { instanceId: 'i' });
    consumer.heartbeat();
    expect(consumer.partitions.split(' ').sort().join(' ')).toBe(before);
    expect(sizes(live(harness, consumer, other))).toEqual([2, 2]);
    const again = new FakeClassicMember(harness, false, 'i');
    again.step();
    expect([again.held.length, types(harness)]).toEqual([2, ['classic']]);
    expect(consumer.heartbeat().errorCode).not.toBe(0);
  });

  test.each([
    [{ 'group.consumer.migration.policy': 'downgrade' as const }, 'consumer', /policy is downgrade/],
    [{ 'group.consumer.max.size': 1 }, 'consumer', /is full, with 1 members/],
    [{}, 'connect', /of type 'connect'/],
    [{}, 'consumer', /cannot be read/],
  ])('stays classic with %o as %s', (configuration, protocolType, why) => {
    const harness = new GroupShardHarness(configuration);
    harness.createTopic('t', 4);
    const protocols = [{ name: 'range', metadata: Buffer.alloc(1) }];
    const request = { groupId: 'g', memberId: '', sessionTimeoutMs: 10_000, protocolType, protocols };
    harness.send('joinGroup', request, { version: 0 });
    const reply = new FakeMember(harness, 'm1').heartbeat();
    expect([reply.errorCode, types(harness)]).toEqual([Errors.GROUP_ID_NOT_FOUND, ['classic']]);
    expect(reply.errorMessage).toMatch(why);
  });

  test('removes a classic member that does not rejoin or whose session expires', () => {
    const harness = new GroupShardHarness();
    harness.createTopic('t', 4);
    const [consumer, lazy] = [new FakeMember(harness, 'm1'), new FakeClassicMember(harness)];
    expect(sizes(live(harness, consumer, lazy))).toEqual([2, 2]);
    const another = new FakeMember(harness, 'm2');
    const identity = { groupId: 'g', memberId: lazy.id, generationId: lazy.generation };
    for (let second = 0; second < 70; second += 5) {
      harness.advance(5_000);
      for (const member of [consumer, another]) member.heartbeat();
      harness.call('heartbeat', identity);
    }
    expect(harness.call('heartbeat', identity).errorCode).toBe(Errors.UNKNOWN_MEMBER_ID);
    expect(sizes(live(harness, consumer, another))).toEqual([2, 2]);
    const silent = new FakeClassicMember(harness);
    live(harness, consumer, another, silent);
    harness.failOver();
    live(harness, consumer);
    expect(harness.call('describeConsumerGroup', { groupId: 'g' }).members.length).toBe(2);
  });
});
