import { type LeaderEpoch, MoldauError, type Offset, type Timestamp } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import {
  batchBytes,
  checkBatch,
  decodeControlRecords,
  encodeControlBatch,
  isControl,
  leaderEpochOf,
} from '@moldau/records';
import { entityParts } from '@moldau/security';
import { brokerToRecord } from './broker-registration.ts';
import { ClusterImage } from './cluster-image.ts';
import { controllerToRecord } from './controller-registration.ts';
import { credentialToRecord } from './credential-image.ts';
import { decodeMetadataBatch, encodeMetadataBatch } from './metadata-batch.ts';
import { mirrorTopicToRecord, mirrorToRecord } from './mirror-image.ts';
import { goalsToRecord } from './node-goals.ts';
import { partitionToRecord } from './partition-registration.ts';
import { quorumRecord } from './quorum-identity.ts';
import { decodeVotersBatch, encodeVotersBatch } from './quorum-voters.ts';
import { recoveryRecord } from './recovery-report.ts';
import { usedNodeIdRecord } from './used-node-ids.ts';

/** A snapshot covers all records below `endOffset`. `epoch` is the epoch of the last one. */
export interface SnapshotId {
  readonly endOffset: Offset;
  readonly epoch: LeaderEpoch;
}

const RECORDS_PER_BATCH = 1_000;

/** The shortest sequence of records that reproduces this image. */
export function* snapshotRecords(image: ClusterImage): Generator<MetadataRecord> {
  for (const [name, featureLevel] of image.features) yield { type: 'FeatureLevelRecord', name, featureLevel };
  if (image.quorum !== undefined) yield quorumRecord(image.quorum);
  if (image.recovery !== undefined) yield recoveryRecord(image.recovery);
  for (const [id, directoryId] of image.usedNodeIds) yield usedNodeIdRecord(id, directoryId);
  for (const controller of image.controllers.values()) yield controllerToRecord(controller);
  for (const broker of image.brokers.values()) yield brokerToRecord(broker);
  // Goals follow the brokers, because a registration withdraws the consent to data loss.
  for (const goals of image.nodeGoals.values()) yield goalsToRecord(goals);
  for (const topic of image.topics.values()) {
    yield { type: 'TopicRecord', name: topic.name, topicId: topic.id };
    for (const partition of topic.partitions) yield partitionToRecord(partition);
  }
  for (const mirror of image.mirrors.all.values()) yield mirrorToRecord(mirror);
  for (const topic of image.mirrors.topics()) yield mirrorTopicToRecord(topic);
  yield* image.remote.records();
  for (const { resource, settings } of image.configs.entries()) {
    for (const [name, value] of settings) {
      yield { type: 'ConfigRecord', resourceType: resource.type, resourceName: resource.name, name, value };
    }
  }
  if (image.nextProducerId > 0) {
    yield { type: 'ProducerIdsRecord', brokerId: -1, brokerEpoch: -1, nextProducerId: image.nextProducerId };
  }
  for (const [requestId, completed] of image.completedRequests.entries()) {
    yield metadataRecord('NoOpRecord', { requestId, ...completed });
  }
  for (const [id, entry] of image.acls.entries()) yield { type: 'AccessControlEntryRecord', id, ...entry };
  for (const user of image.credentials.users()) yield* image.credentials.of(user).map(credentialToRecord);
  for (const { entity, limits } of image.quotas.entries()) {
    for (const [key, value] of limits)
      yield { type: 'ClientQuotaRecord', entity: entityParts(entity), key, value, remove: false };
  }
}

/** The contents of a `<offset>-<epoch>.checkpoint`, batch by batch, between Kafka's header and footer (KIP-630). */
export function* encodeSnapshot(image: ClusterImage, timestamp: Timestamp): Generator<Buffer> {
  const leaderEpoch = image.lastEpoch;
  let next = 0;
  const nextPosition = (records: number) => {
    const baseOffset = next as Offset;
    next += records;
    return { baseOffset, leaderEpoch };
  };
  yield encodeControlBatch({
    type: 'snapshot-header',
    lastContainedLogTimestamp: timestamp,
    timestamp,
    ...nextPosition(1),
  });
  if (image.voters !== undefined) {
    yield encodeControlBatch({ type: 'kraft-version', kRaftVersion: 1, timestamp, ...nextPosition(1) });
    // The set at the snapshot's end offset. A newer one may still be truncated (R16).
    yield encodeVotersBatch(image.voters, timestamp, nextPosition(1));
  }
  let records: MetadataRecord[] = [];
  for (const record of snapshotRecords(image)) {
    records.push(record);
    if (records.length < RECORDS_PER_BATCH) continue;
    yield encodeMetadataBatch(records, timestamp, nextPosition(records.length));
    records = [];
  }
  if (records.length > 0) yield encodeMetadataBatch(records, timestamp, nextPosition(records.length));
  yield encodeControlBatch({ type: 'snapshot-footer', timestamp, ...nextPosition(1) });
}

/** Throws a MoldauError if the snapshot is corrupt or ends before its footer. */
export function decodeSnapshot(bytes: Buffer, id: SnapshotId): ClusterImage {
  const image = new ClusterImage();
  let complete = false;
  for (let at = 0; at < bytes.length; at += batchBytes(bytes, at)) {
    const fault = checkBatch(bytes, at, bytes.length);
    if (fault !== undefined)
      throw new MoldauError('CORRUPT_MESSAGE', `cannot read the metadata snapshot at byte ${at}: ${fault.reason}`);
    if (isControl(bytes, at)) {
      complete = decodeControlRecords(bytes, at).some(({ type }) => type === 'snapshot-footer');
      const voters = decodeVotersBatch(bytes, at);
      if (voters !== undefined) image.setVoters(voters);
      continue;
    }
    const epoch = leaderEpochOf(bytes, at);
    for (const { offset, record } of decodeMetadataBatch(bytes, at)) image.replay(record, { offset, epoch });
  }
  if (!complete)
    throw new MoldauError('CORRUPT_MESSAGE', 'the metadata snapshot is incomplete: it ends before its footer');
  image.advance({ offset: (id.endOffset - 1) as Offset, epoch: id.epoch });
  return image;
}
