import { NO_LEADER, type NodeId, type Timestamp, type Uuid } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import {
  changeGoals,
  controllerToRecord,
  decodeSnapshot,
  encodeSnapshot,
  goalsOf,
  hasOperations,
  remoteDeletionRecord,
} from '@moldau/metadata';
import { expect, test } from 'vitest';
import { ControllerHarness } from '../testing/controller-harness.ts';
import { recoveryOutcome } from './recovery-control.ts';

type End = readonly [lastEpoch: number, endOffset: number];

const NOW = Date.UTC(2027, 0, 1);

/** Four brokers, and one partition on brokers 1, 2 and 3 with a minimum of two. */
function cluster(): ControllerHarness {
  const harness = new ControllerHarness({ 'min.insync.replicas': 2 });
  harness.startAll(1, 2, 3, 4);
  harness.create('web', {
    numPartitions: -1,
    replicationFactor: -1,
    assignments: [{ partitionIndex: 0, brokerIds: [1, 2, 3] }],
  });
  return harness;
}

/** `ends` has an entry for each survivor: the end of its log, or undefined if it has none. */
function recover(
  harness: ControllerHarness,
  ends: Record<number, End | undefined>,
  time = NOW,
  restored = false,
): void {
  const survivors = Object.entries(ends).map(([id, end]) => ({
    id: Number(id),
    directoryId: restored
      ? 'A'.repeat(20).concat(id, 'A')
      : harness.image.brokers.get(Number(id) as NodeId)!.directoryIds[0]!,
    topics: end
      ? [{ topicId: harness.partition().topicId, partitions: [0], lastEpochs: [end[0]], endOffsets: [end[1]] }]
      : [],
  }));
  const lost = [1, 2, 3, 4].filter((id) => !(id in ends));
  harness.recovery = { quorumId: `recov-${time}`, time, chosen: survivors[0]!.id, lost, survivors };
  harness.failOver();
}

test('the only surviving member leads without waiting for the minimum, and the lost ones are out', () => {
  const harness = cluster();
  recover(harness, { 3: [0, 50] });
  expect([...harness.image.brokers.values()].map(({ fenced }) => fenced)).toEqual([true, true, true, true]);
  expect(harness.partition()).toMatchObject({ leader: NO_LEADER, isr: [], elr: [3], inDoubt: [3] });
  harness.start(1, { after: 'new-disk' });
  expect(harness.partition().leader).toBe(NO_LEADER);
  harness.start(3);
  expect(harness.partition()).toMatchObject({ leader: 3, isr: [3], elr: [] });
  expect(harness.image.recovery).toMatchObject({ lost: [1, 2, 4], suspect: 1, unclean: 0, withoutCopy: 0 });
  expect(hasOperations(harness.image)).toBe(true);
});

test('a later activation does not repeat the decision, and a snapshot keeps the report', () => {
  const harness = cluster();
  recover(harness, { 3: [0, 50] });
  harness.start(3);
  harness.failOver();
  expect(harness.partition().leader).toBe(3);
  const { endOffset, lastEpoch: epoch, recovery } = harness.image;
  const snapshot = Buffer.concat([...encodeSnapshot(harness.image, 0 as Timestamp)]);
  expect(decodeSnapshot(snapshot, { endOffset, epoch }).recovery).toEqual(recovery);
});

test('producer ids and epochs skip ahead, also of a log that is newer than the metadata and with a wrong clock', () => {
  const harness = cluster();
  const before = harness.partition();
  recover(harness, { 3: [7000, 50] }, 0);
  expect(harness.image.nextProducerId).toBe(1_000_000);
  expect(harness.image.recovery!.firstProducerId).toBe(1_000_000);
  expect(harness.partition()).toMatchObject({ leaderEpoch: 8000, partitionEpoch: before.partitionEpoch + 1000 });
});

test('a second restore from the same backups repeats no producer id and no epoch', () => {
  const [first, second] = [cluster(), cluster()];
  recover(first, { 3: [0, 50] });
  recover(second, { 3: [0, 50] }, NOW + 600_000);
  expect(second.image.nextProducerId).toBeGreaterThan(first.image.nextProducerId + 100_000_000);
  expect(second.partition().leaderEpoch).toBe(first.partition().leaderEpoch + 600);
});

test('a second recovery is dated after the first, even if its clock is behind', () => {
  const harness = cluster();
  recover(harness, { 3: [0, 50] });
  harness.recovery = { quorumId: 'recov-second', time: NOW - 5000, chosen: 3, lost: [], survivors: [] };
  harness.failOver();
  expect(harness.image.recovery).toMatchObject({ quorumId: 'recov-second', time: NOW + 1 });
});

test('a clock that is far ahead leaves half of the epochs', () => {
  const harness = cluster();
  recover(harness, { 3: [0, 50] }, Date.UTC(2200, 0, 1));
  expect(harness.partition().leaderEpoch).toBe(2 ** 30);
  expect(Number.isSafeInteger(harness.image.nextProducerId * 2)).toBe(true);
});

test('the longest log leads, even if the stale metadata has it outside the ISR', () => {
  const harness = cluster();
  harness.propose([1, 2]);
  recover(harness, { 2: [0, 90], 3: [4, 70] });
  harness.startAll(2, 3);
  expect(harness.partition().leader).toBe(3);
});

test('a log that retention has emptied is compared by its end offset', () => {
  const harness = cluster();
  recover(harness, { 2: [-1, 90], 3: [4, 70] });
  expect(harness.partition().elr).toEqual([2]);
});

test('without a surviving member another log leads, and the election is reported as unclean', () => {
  const harness = cluster();
  harness.propose([1, 2]);
  recover(harness, { 3: [0, 10] });
  harness.start(3);
  expect(harness.partition().leader).toBe(3);
  expect(harness.reports.filter(({ isUnclean }) => isUnclean)).toMatchObject([{ fields: { topic: 'web' } }]);
});

test('a partition without a copy gets no empty leader', () => {
  const harness = cluster();
  recover(harness, { 3: undefined, 4: undefined });
  harness.startAll(3, 4);
  harness.start(1, { after: 'new-disk' });
  expect(harness.partition().leader).toBe(NO_LEADER);
  expect(harness.image.recovery).toMatchObject({ withoutCopy: 1 });
});

test('a copy that the metadata has moved away is kept until the assigned replicas have its records', () => {
  const harness = cluster();
  recover(harness, { 1: undefined, 2: [0, 5], 3: undefined, 4: [0, 80] });
  harness.startAll(1, 2, 3, 4);
  expect(harness.partition()).toMatchObject({ leader: 4, replicas: [1, 2, 3, 4], removing: [4] });
  harness.propose([4, 1, 2, 3]);
  expect(harness.partition()).toMatchObject({ leader: 1, replicas: [1, 2, 3], removing: [] });
});

test('a partition is intact only if no replica was lost or restored', () => {
  const [whole, restored] = [cluster(), cluster()];
  recover(whole, { 1: [0, 5], 2: [0, 5], 3: [0, 4] });
  recover(restored, { 1: [0, 5], 2: [0, 5], 3: [0, 4] }, NOW, true);
  expect([whole.image.recovery!.suspect, restored.image.recovery!.suspect]).toEqual([0, 1]);
  expect(restored.partition().elr).toEqual([1, 2]);
  expect(restored.image.brokers.get(1 as NodeId)!.directoryIds).toEqual([`${'A'.repeat(20)}1A`]);
});

test("a drill forgets the original's addresses, and leaves its pending deletions to it (R39)", () => {
  const image = cluster().image.copy();
  const replay = (record: MetadataRecord) => image.replay(record, { offset: image.endOffset, epoch: image.lastEpoch });
  const id = 'A'.repeat(21).concat('Q') as Uuid;
  const controller = { id: 9 as NodeId, directoryId: id, incarnationId: id, address: 'original:9093' };
  replay(controllerToRecord({ ...controller, rack: undefined, autoJoin: true, features: [] }));
  replay(remoteDeletionRecord(id, false));
  const plan = { quorumId: 'recov-drill', time: NOW, chosen: 1, lost: [], survivors: [], isDrill: true };
  for (const record of recoveryOutcome(image, plan)!.records) replay(record);
  expect([...image.brokers.values()].map(({ endpoints }) => endpoints)).toEqual([[], [], [], []]);
  expect([image.controllers.size, image.remote.deletions.size]).toEqual([0, 0]);
});

test('a decommissioned survivor may vote and register again, until its decommission has ended once more (O3)', () => {
  const image = cluster().image.copy();
  const replay = (record: MetadataRecord) => image.replay(record, { offset: image.endOffset, epoch: image.lastEpoch });
  const [id, directoryId, older] = [9 as NodeId, `${'A'.repeat(21)}Q` as Uuid, `${'A'.repeat(21)}g` as Uuid];
  replay(
    changeGoals(image, id, { bannedDirectoryIds: [older, directoryId], supersededDirectoryIds: [older, directoryId] }),
  );
  const plan = { quorumId: 'recov-1', time: NOW, chosen: id, lost: [], survivors: [{ id, directoryId, topics: [] }] };
  for (const record of recoveryOutcome(image, plan)!.records) replay(record);
  expect(goalsOf(image, id)).toMatchObject({
    decommissioning: true,
    bannedDirectoryIds: [older],
    supersededDirectoryIds: [older],
    formerDirectoryIds: [directoryId],
  });
});
