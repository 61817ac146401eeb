import { expect, test } from 'vitest';
import { FakeMember } from '../../testing/fake-member.ts';
import { GroupShardHarness } from '../../testing/group-shard-harness.ts';

const ALL = '__consumer_offsets0 t0';

function setUp() {
  const harness = new GroupShardHarness();
  harness.createTopic('t');
  harness.createTopic('__consumer_offsets');
  const join = (id: 'kafka' | 'sdk', subscribedTopicRegex = '.*') => {
    const member = new FakeMember(harness, id, { subscribedTopicNames: null, subscribedTopicRegex });
    const heartbeat = () => {
      member.heartbeat({}, { client: { excludesInternalTopics: id === 'sdk' } });
      if (id === 'sdk') expect(member.partitions).not.toContain('__');
      return member.partitions;
    };
    heartbeat();
    return { member, heartbeat };
  };
  /** Runs for 30 s, longer than the pause between two searches. */
  const settle = (...members: readonly ReturnType<typeof join>[]) => {
    for (let round = 0; round < 30; round++) {
      harness.advance(1_000);
      for (const { heartbeat } of members) heartbeat();
    }
    return members.map(({ member }) => member.partitions.split(' ').sort().join(' '));
  };
  return { harness, join, settle };
}

test("a Kafka client's pattern matches internal topics, also those that are created later", () => {
  const { harness, join, settle } = setUp();
  const kafka = join('kafka');
  expect(kafka.member.partitions).toBe(ALL);
  harness.createTopic('__transaction_state');
  expect(settle(kafka)).toEqual(['__consumer_offsets0 __transaction_state0 t0']);
});

test('it does so too if the search is too long for one heartbeat', () => {
  const { join, settle } = setUp();
  const kafka = join('kafka', '(.?){900}(.?){900}(.?){900}(.?){900}');
  expect(kafka.member.partitions).not.toBe(ALL);
  expect(settle(kafka)).toEqual([ALL]);
});

test.each([
  ['kafka', ALL],
  ['sdk', 't0'],
] as const)('a coordinator failover does not rebalance the %s member', (id, partitions) => {
  const { harness, join, settle } = setUp();
  const one = join(id);
  expect(settle(one)).toEqual([partitions]);
  const { epoch } = one.member;
  harness.failOver();
  harness.advance(11_000);
  expect([settle(one), one.member.epoch]).toEqual([[partitions], epoch]);
});

test.each([
  ['kafka', 'sdk'],
  ['sdk', 'kafka'],
] as const)('a pattern that an SDK member shares matches no internal topic: %s joins before %s', (first, second) => {
  const { harness, join, settle } = setUp();
  const members = [join(first), join(second)];
  harness.createTopic('__transaction_state');
  expect(settle(...members).sort()).toEqual(['', 't0']);
});

test('a Kafka client with another pattern gets internal topics beside an SDK member', () => {
  const { join, settle } = setUp();
  expect(settle(join('sdk'), join('kafka', '__.*'))).toEqual(['t0', '__consumer_offsets0']);
});
