import type { TopicId } from '@moldau/core';
import { expect, test } from 'vitest';
import { PartitionOwners } from './partition-owners.ts';
import { each, listed } from './partitions.ts';
import { type AssignedPartitions, type CurrentAssignment, MemberState, reconcile } from './reconcile.ts';

const topicId = 'topic' as TopicId;
const set = (...numbers: number[]) => (numbers.length === 0 ? new Map() : new Map([[topicId, new Set(numbers)]]));
const inEpoch = (epoch: number, ...numbers: number[]): AssignedPartitions =>
  numbers.length === 0 ? new Map() : new Map([[topicId, new Map(numbers.map((each) => [each, epoch]))]]);
const numbers = (partitions: AssignedPartitions) => [...each(partitions)].map(([, partition]) => partition).sort();

const stable: CurrentAssignment = {
  epoch: 5,
  previousEpoch: 4,
  state: MemberState.STABLE,
  assigned: inEpoch(3, 0, 1),
  pendingRevocation: new Map(),
};
const all = () => true;
const summary = ({ epoch, state, assigned, pendingRevocation }: CurrentAssignment) =>
  [epoch, state, numbers(assigned), numbers(pendingRevocation)] as const;

test('a member at its target stays as it is', () => {
  expect(reconcile(stable, { epoch: 5, target: set(0, 1), owned: undefined, isFree: all })).toBe(stable);
});

test('a member revokes in its old epoch before it gets new partitions', () => {
  const goal = { epoch: 6, target: set(1, 2), isFree: all };
  const revoking = reconcile(stable, { ...goal, owned: undefined });
  expect(summary(revoking)).toEqual([5, MemberState.UNREVOKED_PARTITIONS, [1], [0]]);
  for (const owned of [undefined, set(0, 1), set(0)]) expect(reconcile(revoking, { ...goal, owned })).toBe(revoking);
  const after = reconcile(revoking, { ...goal, owned: set(1) });
  expect(summary(after)).toEqual([6, MemberState.STABLE, [1, 2], []]);
  expect([after.previousEpoch, listed(after.assigned), [...after.assigned.get(topicId)!]]).toEqual([
    5,
    [{ topicId, partitions: [1, 2] }],
    [
      [1, 3],
      [2, 6],
    ],
  ]);
});

test('a member that owns none of the revoked partitions needs no further heartbeat', () => {
  const after = reconcile(stable, { epoch: 6, target: set(2), owned: set(), isFree: all });
  expect(summary(after)).toEqual([6, MemberState.STABLE, [2], []]);
});

test('a member gets each unreleased partition at the first heartbeat after its release', () => {
  const taken = new Set([2, 3]);
  const goal = {
    epoch: 6,
    target: set(0, 1, 2, 3),
    owned: undefined,
    isFree: (_: TopicId, each: number) => !taken.has(each),
  };
  const waiting = reconcile(stable, goal);
  expect(summary(waiting)).toEqual([6, MemberState.UNRELEASED_PARTITIONS, [0, 1], []]);
  expect(reconcile(waiting, goal)).toBe(waiting);
  taken.delete(2);
  const nearly = reconcile(waiting, goal);
  expect(summary(nearly)).toEqual([6, MemberState.UNRELEASED_PARTITIONS, [0, 1, 2], []]);
  taken.delete(3);
  expect(summary(reconcile(nearly, goal))).toEqual([6, MemberState.STABLE, [0, 1, 2, 3], []]);
});

test('what a member no longer subscribes to is revoked at once, within its epoch', () => {
  const revoking = reconcile(stable, { epoch: 5, target: set(1), owned: undefined, isFree: all });
  expect(summary(revoking)).toEqual([5, MemberState.UNREVOKED_PARTITIONS, [1], [0]]);
  expect(summary(reconcile(revoking, { epoch: 5, target: set(1), owned: set(1), isFree: all }))).toEqual([
    5,
    MemberState.STABLE,
    [1],
    [],
  ]);
});

test('a partition is free once all other owners have released it', () => {
  const owners = new PartitionOwners();
  const isFree = () => ['m1', 'm2'].map((id) => owners.isFreeFor(id, topicId, 0));
  expect(isFree()).toEqual([true, true]);
  owners.add('m1', set(0, 1));
  owners.add('m1', set(0));
  expect(isFree()).toEqual([true, false]);
  owners.add('m2', set(0)); // This can happen while a compacted log is loaded.
  expect(isFree()).toEqual([false, false]);
  owners.remove('m1', set(0, 1));
  expect(isFree()).toEqual([false, true]);
  owners.remove('m2', set(0, 7));
  expect(isFree()).toEqual([true, true]);
});
