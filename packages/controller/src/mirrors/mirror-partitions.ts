import {
  type ErrorCode,
  Errors,
  type LeaderEpoch,
  type Offset,
  partitionName,
  type Timestamp,
  type TopicId,
  uuidFromBytes,
} from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  changeToRecord,
  isReadOnly,
  type LogCut,
  type MirrorFault,
  type MirrorPartition,
  MirrorStart,
  mirrorFaultReasons,
  type PartitionRegistration,
  type SourceEpoch,
} from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { type Decision, type Outcome, type Report, respond } from '../decision.ts';
import { type ApiError, apiError } from '../partitions/assignments.ts';
import { unknownMirror } from './mirror-control.ts';

type Update = messages.peer.MirrorPartitionUpdate;

/** The record that gives a partition this state, together with the next leader epoch. The leader stays. */
export function inNewEpoch(partition: PartitionRegistration, mirror: MirrorPartition): MetadataRecord {
  return changeToRecord(partition, { leader: partition.leader, mirror });
}

/** Stores what the leaders of mirror partitions report. An update counts only in the leader epoch that it names. */
export function alterMirrorPartitions(
  request: messages.peer.AlterMirrorPartitionsRequest,
  image: ClusterImage,
  time: Timestamp,
): Decision<messages.peer.AlterMirrorPartitionsResponse> {
  const records: MetadataRecord[] = [];
  const reports: Report[] = [];
  const seen = new Set<PartitionRegistration>();
  const errors = request.partitions.map((update): ErrorCode => {
    const partition = find(image, update);
    if (partition?.mirror === undefined) return Errors.UNKNOWN_TOPIC_ID;
    if (partition.leaderEpoch !== update.leaderEpoch || partition.leader !== request.brokerId)
      return Errors.FENCED_LEADER_EPOCH;
    if (seen.has(partition) || !isValid(update, partition.mirror)) return Errors.INVALID_REQUEST;
    seen.add(partition);
    // A late copy of an update must not undo a later one from the same leader.
    if (update.sequence <= partition.mirror.sequence) return Errors.NONE;
    const mirror = updated(partition.mirror, update);
    const isReset = update.resetOffset >= 0;
    records.push(
      isReset
        ? inNewEpoch(partition, withCut(partition, mirror, { offset: update.resetOffset as Offset, isReset, time }))
        : changeToRecord(partition, { mirror }),
    );
    if (update.fault !== undefined) {
      const fields = { ...logFields(image, partition), reason: update.fault.reason, cause: update.fault.message };
      reports.push({ type: 'report', level: 'warn', message: 'a mirror partition has stopped copying', fields });
    }
    return Errors.NONE;
  });
  return respond(messages.peer.AlterMirrorPartitionsResponse.create({ errors }), { records, reports });
}

function isValid({ promotedOffset, fault }: Update, mirror: MirrorPartition): boolean {
  if (fault !== undefined && !(mirrorFaultReasons as readonly string[]).includes(fault.reason)) return false;
  return isReadOnly(mirror) === promotedOffset < 0;
}

function updated(before: MirrorPartition, update: Update): MirrorPartition {
  const { sequence } = update;
  if (!isReadOnly(before)) return { ...before, sequence, promotedOffset: update.promotedOffset as Offset };
  return {
    ...before,
    sequence,
    start: update.isPositioned ? MirrorStart.EARLIEST : before.start,
    syncedAt: update.syncedAt as Timestamp,
    sourceEpochs: update.sourceEpochs as SourceEpoch[],
    fault: update.fault as MirrorFault | undefined,
  };
}

/** Commits the cuts of a resync, all or none. Each must have been planned in the partition's current leader epoch. */
export function cutMirrorPartitions(
  { mirror: name, cuts }: messages.peer.CutMirrorPartitionsRequest,
  image: ClusterImage,
  time: Timestamp,
): Outcome | ApiError {
  if (!image.mirrors.all.has(name)) return unknownMirror(name);
  const records: MetadataRecord[] = [];
  const reports: Report[] = [];
  const seen = new Set<PartitionRegistration>();
  for (const cut of cuts) {
    const partition = find(image, cut);
    if (partition === undefined || image.mirrors.topic(partition.topicId)?.mirror !== name)
      return apiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, `mirror '${name}' has no such partition`);
    const fields = { ...logFields(image, partition), offset: cut.offset };
    const label = partitionName(fields);
    const mirror = partition.mirror!;
    if (cut.offset < 0 || seen.has(partition))
      return apiError(Errors.INVALID_REQUEST, `the cut of ${label} is invalid`);
    seen.add(partition);
    if (mirror.cuts.some((done) => done.leaderEpoch === cut.leaderEpoch + 1 && done.offset === cut.offset)) continue;
    if (!isReadOnly(mirror)) return apiError(Errors.POLICY_VIOLATION, `${label} is promoted, and cannot be cut`);
    if (partition.leaderEpoch !== cut.leaderEpoch)
      return apiError(Errors.FENCED_LEADER_EPOCH, `${label} has changed since the cut was planned; run resync again`);
    const after = withCut(partition, mirror, { offset: cut.offset as Offset, isReset: false, time });
    // The source check needs an entry for the last record, and the leaders may have dropped it (MI3).
    const sourceEpochs = after.sourceEpochs.concat((cut.lastKept as SourceEpoch | undefined) ?? []);
    records.push(inNewEpoch(partition, { ...after, sourceEpochs }));
    reports.push({ type: 'report', level: 'warn', message: 'a resync discards the end of a mirror partition', fields });
  }
  return { records, reports };
}

/** A cut replaces the earlier ones that it makes redundant. A replica that has missed the others applies them in order. */
function withCut(
  partition: PartitionRegistration,
  mirror: MirrorPartition,
  { offset, isReset, time }: Omit<LogCut, 'leaderEpoch'>,
): MirrorPartition {
  const leaderEpoch = (partition.leaderEpoch + 1) as LeaderEpoch;
  const kept = isReset ? [] : mirror.cuts.filter((cut) => cut.isReset || cut.offset < offset);
  return {
    ...mirror,
    fault: undefined,
    syncedAt: -1 as Timestamp,
    sourceEpochs: isReset ? [] : mirror.sourceEpochs.filter(({ startOffset }) => startOffset < offset),
    cuts: [...kept, { leaderEpoch, offset, isReset, time }],
  };
}

function find(
  image: ClusterImage,
  { topicId, partition }: { readonly topicId: Buffer; readonly partition: number },
): PartitionRegistration | undefined {
  return topicId.length === 16 ? image.partition(uuidFromBytes(topicId) as TopicId, partition) : undefined;
}

function logFields(image: ClusterImage, { topicId, partition }: PartitionRegistration) {
  return { topic: image.topics.get(topicId)!.name, partition };
}
