import { type ProducerId, ZERO_UUID } from '@moldau/core';
import { groupRecords } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { ClassicGroupHarness, sticky } from '../testing/classic-group-harness.ts';
import { FakeMember } from '../testing/fake-member.ts';

const DAY = 24 * 60 * 60 * 1000;
const CHECK = 10 * 60 * 1000;
const RETENTION = 7 * DAY;

function committed(harness: ClassicGroupHarness, topic = 't', groupId = 'g'): number {
  const topics = [{ name: topic, topicId: ZERO_UUID, partitionIndexes: [0] }];
  const request = { groupId, memberId: null, memberEpoch: -1, requireStable: false, topics };
  return harness.call('offsetFetch', request).topics[0]!.partitions[0]!.committedOffset;
}

function commitAlone(harness: ClassicGroupHarness, topic = 't', retentionTimeMs = -1, groupId = 'g'): void {
  const partitions = [{ partitionIndex: 0, committedOffset: 5, committedMetadata: '' }];
  const alone = { groupId, memberId: '', generationIdOrMemberEpoch: -1 };
  harness.call('offsetCommit', { ...alone, retentionTimeMs, topics: [{ name: topic, partitions }] });
}

/** Advances the clock while sending heartbeats. */
function live(harness: ClassicGroupHarness, ms: number, heartbeat: () => void): void {
  for (let passed = 0; passed < ms; passed += 10 * 60 * 1000) {
    heartbeat();
    harness.advance(10 * 60 * 1000);
  }
}

const groups = (harness: ClassicGroupHarness) =>
  harness.call('listGroups', { statesFilter: [], typesFilter: [] }).length;

test('offsets of a simple group expire by commit time, and the group goes with the last one', () => {
  const harness = new ClassicGroupHarness();
  commitAlone(harness);
  harness.advance(RETENTION - 1);
  expect([committed(harness), groups(harness)]).toEqual([5, 1]);
  harness.advance(CHECK);
  expect([committed(harness), groups(harness)]).toEqual([-1, 0]);
});

test("a redrive's group keeps a plain commit, but only for its own dead-letter topic", () => {
  const harness = new ClassicGroupHarness();
  harness.createTopic('other');
  const topics = ['t', 'other'];
  for (const topic of topics) commitAlone(harness, topic, -1, 'redrive.t');
  harness.advance(RETENTION + CHECK);
  expect(topics.map((topic) => committed(harness, topic, 'redrive.t'))).toEqual([5, -1]);
});

test('a commit may say how long its offsets are kept', () => {
  const harness = new ClassicGroupHarness();
  commitAlone(harness, 't', 2 * RETENTION);
  harness.advance(2 * RETENTION - 1);
  expect(committed(harness)).toBe(5);
  harness.advance(CHECK);
  expect(committed(harness)).toBe(-1);
});

test.each(['classic', 'consumer'])('offsets of a %s group expire after its last member left', (protocol) => {
  const harness = new ClassicGroupHarness();
  const session = { sessionTimeoutMs: 30 * 60 * 1000 };
  const member = new FakeMember(harness, 'm');
  if (protocol === 'classic') {
    const { id } = harness.enter(session);
    harness.sync(id, 1, { [id]: 'all' });
    harness.commit(id, 1);
    live(harness, 2 * RETENTION, () => harness.heartbeat(id, 1));
    expect(committed(harness)).toBe(5);
    harness.leave(id);
  } else {
    commitAlone(harness);
    member.heartbeat();
    harness.advance(1);
    member.heartbeat({ memberEpoch: -1 });
  }
  harness.advance(RETENTION - 1);
  expect([committed(harness), groups(harness)]).toEqual([5, 1]);
  harness.failOver();
  harness.advance(CHECK);
  expect([committed(harness), groups(harness)]).toEqual([-1, 0]);
});

test('an active group loses only the offsets of topics that it no longer subscribes to', () => {
  const harness = new ClassicGroupHarness();
  harness.createTopic('former');
  commitAlone(harness);
  commitAlone(harness, 'former');
  const { id } = harness.enter({ sessionTimeoutMs: 30 * 60 * 1000 });
  harness.sync(id, 1, { [id]: 'all' });
  live(harness, RETENTION + CHECK, () => harness.heartbeat(id, 1));
  expect([committed(harness), committed(harness, 'former')]).toEqual([5, -1]);
});

test('nothing expires during a rebalance', () => {
  const harness = new ClassicGroupHarness();
  harness.createTopic('former');
  commitAlone(harness, 'former');
  const long = { sessionTimeoutMs: 30 * 60 * 1000, rebalanceTimeoutMs: 2 * RETENTION };
  const { leader, follower, generation } = harness.pair([long, long]);
  harness.join({ ...long, memberId: leader, protocols: [sticky, ...harness.protocols] });
  live(harness, RETENTION + CHECK, () => harness.heartbeat(follower, generation));
  expect(committed(harness, 'former')).toBe(5);
  harness.join({ ...long, memberId: follower });
  for (const memberId of [leader, follower]) harness.sync(memberId, generation + 1, { [leader]: 'all' });
  live(harness, CHECK, () => harness.heartbeat(leader, generation + 1));
  expect(committed(harness, 'former')).toBe(-1);
});

test('nothing expires while a transaction is open, or after the clock has jumped', () => {
  const harness = new ClassicGroupHarness();
  const producer = 1 as ProducerId;
  commitAlone(harness);
  const key = { group: 'g', topic: 't', partition: 0 };
  harness.append(groupRecords.make('OffsetCommit', key, { offset: 6, metadata: '', commitTimestamp: 0 }), producer);
  harness.advance(RETENTION + CHECK);
  expect(committed(harness)).toBe(5);
  harness.endTransaction(producer, false);
  harness.hasJumped = true;
  harness.advance(CHECK);
  expect(committed(harness)).toBe(5);
  harness.hasJumped = false;
  harness.advance(CHECK);
  expect(committed(harness)).toBe(-1);
});

test('offsets of a deleted topic are removed at once, and those of a re-created one stay', () => {
  const harness = new ClassicGroupHarness();
  harness.createTopic('other');
  for (const topic of ['t', 'other']) commitAlone(harness, topic);
  const before = harness.log.length;
  harness.deleteTopic('t');
  expect(harness.records.slice(before)).toEqual([
    groupRecords.make('OffsetCommit', { group: 'g', topic: 't', partition: 0 }),
  ]);
  harness.createTopic('t');
  commitAlone(harness);
  harness.advance(CHECK);
  expect([committed(harness), committed(harness, 'other')]).toEqual([5, 5]);
});
