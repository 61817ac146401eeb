import { type LeaderEpoch, NO_LEADER, type NodeId, type Offset, type PartitionEpoch, type TopicId } from '@moldau/core';
import {
  ClusterImage,
  changePartition,
  ImageDelta,
  type PartitionChange,
  type PartitionRegistration,
  recoveryRecord,
} from '@moldau/metadata';
import { expect, test } from 'vitest';
import { CleanElections } from './clean-elections.ts';

const [one, three] = [1 as NodeId, 3 as NodeId];

/** Node 3 leads and is being removed. Node 1 has restarted after a crash and may lack records. */
const moving: PartitionRegistration = {
  topicId: 'vfwZdbXctF05SRLg8v6gEA' as TopicId,
  partition: 0,
  replicas: [one, three],
  isr: [three],
  elr: [one],
  lastKnownElr: [],
  inDoubt: [one],
  leader: three,
  leaderRecoveryState: 'recovered' as const,
  leaderEpoch: 1 as LeaderEpoch,
  partitionEpoch: 7 as PartitionEpoch,
  adding: [],
  removing: [three],
  pinned: false,
  offline: [],
  moveReason: 'none' as const,
};

function check(...changes: PartitionChange[]): string | undefined {
  const delta = new ImageDelta();
  delta.notePartition(moving, changes.reduce(changePartition, moving));
  return new CleanElections().changed(new ClusterImage(), delta);
}

test('a replica that joins the ISR as a reassignment completes may lead, but a replica in doubt may not', () => {
  const inSync = { isr: [three, one], elr: [], inDoubt: [] };
  expect(check(inSync, { replicas: [one], isr: [one], removing: [], leader: one })).toBeUndefined();
  expect(check({ isr: [one], elr: [three], inDoubt: [], leader: one })).toContain('elected in doubt');
});

test('a partition without any eligible replica may get a leader only after a recovery of the quorum', () => {
  const empty = { ...moving, isr: [], elr: [], inDoubt: [], removing: [], leader: NO_LEADER };
  const delta = new ImageDelta();
  delta.notePartition(empty, changePartition(empty, { isr: [one], leader: one }));
  const image = new ClusterImage();
  expect(new CleanElections().changed(image, delta)).toContain('elected from outside the ISR and ELR');
  const at = { offset: 0 as Offset, epoch: 1 as LeaderEpoch };
  const counts = { suspect: 0, unclean: 0, withoutCopy: 1, firstProducerId: 1 };
  image.replay(recoveryRecord({ quorumId: 'recovered', time: 1, chosen: 1, lost: [3], ...counts }), at);
  expect(new CleanElections().changed(image, delta)).toBeUndefined();
});
