import type { LeaderEpoch, NodeId, Uuid } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { ClusterImage } from './cluster-image.ts';
import { ImageDelta } from './image-delta.ts';
import {
  changeGoals,
  cordonReason,
  isDataLossAccepted,
  isSuperseded,
  mayReceiveReplicas,
  supersede,
} from './node-goal-queries.ts';

const id = 4 as NodeId;

function replay(image: ClusterImage, record: MetadataRecord): ImageDelta {
  const delta = new ImageDelta();
  image.replay(record, { offset: image.endOffset, epoch: 1 as LeaderEpoch }, delta);
  return delta;
}

function registration(brokerEpoch: number): MetadataRecord {
  const incarnationId = 'i'.repeat(21).concat('A') as never;
  const fields = { brokerId: id, incarnationId, brokerEpoch, endPoints: [], features: [], rack: null };
  return metadataRecord('RegisterBrokerRecord', fields);
}

test('a change keeps the other goals, and a node without goals is not stored', () => {
  const image = new ClusterImage();
  replay(image, changeGoals(image, id, { drained: true }));
  const delta = replay(image, changeGoals(image, id, { voterGoal: 'voter' }));
  expect(image.nodeGoals.get(id)).toMatchObject({ drained: true, voterGoal: 'voter' });
  expect([[...delta.nodeGoals], delta.isEmpty(), image.unchangedSince]).toEqual([[id], false, 2]);
  replay(image, changeGoals(image, id, { drained: false, voterGoal: undefined }));
  expect(image.nodeGoals.size).toBe(0);
});

test.each([
  ['registers again', registration(9)],
  ['is unfenced', metadataRecord('BrokerRegistrationChangeRecord', { brokerId: id, brokerEpoch: 0, fenced: -1 })],
])('the consent to data loss ends when the broker %s', (_, record) => {
  const image = new ClusterImage();
  replay(image, registration(0));
  replay(image, changeGoals(image, id, { decommissioning: true, dataLossAccepted: true }));
  expect(isDataLossAccepted(image, id)).toBe(true);
  replay(image, record);
  expect([isDataLossAccepted(image, id), image.nodeGoals.get(id)?.decommissioning]).toEqual([false, true]);
});

test('a decommission and cordoned.log.dirs each cordon a broker', () => {
  const image = new ClusterImage();
  const setting = { resourceType: 4, resourceName: '4', name: 'cordoned.log.dirs' };
  replay(image, metadataRecord('ConfigRecord', { ...setting, value: '*' }));
  expect(mayReceiveReplicas(image, id)).toBe(true); // The setting has no effect at level 0.
  replay(image, metadataRecord('FeatureLevelRecord', { name: 'operations.version', featureLevel: 1 }));
  expect(cordonReason(image, id)).toContain('cordoned.log.dirs');
  replay(image, metadataRecord('ConfigRecord', { ...setting, value: '' }));
  expect(mayReceiveReplicas(image, id)).toBe(true);
  replay(image, changeGoals(image, id, { decommissioning: true }));
  expect(cordonReason(image, id)).toContain('moldau node recommission 4');
});

test('a directory that a controller of version 0.1.0 has registered again is no longer superseded', () => {
  const [image, directoryId] = [new ClusterImage(), 'd'.repeat(21).concat('A') as Uuid];
  for (const record of supersede(image, id, [directoryId])) replay(image, record);
  expect(isSuperseded(image, id, directoryId)).toBe(true);
  replay(image, { ...registration(1), logDirs: [directoryId] } as MetadataRecord);
  expect(isSuperseded(image, id, directoryId)).toBe(false);
});
