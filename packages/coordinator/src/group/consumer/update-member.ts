import { isDeepStrictEqual } from 'node:util';
import { pushAll } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import { assignmentRecord, memberTombstones } from './consumer-records.ts';
import type { GroupState, MemberMetadata, ResolvedPatterns } from './group-state.ts';
import { needsNewAssignment } from './member-metadata.ts';
import { NO_PARTITIONS, type Partitions } from './partitions.ts';
import { type CurrentAssignment, MemberState, reconcile } from './reconcile.ts';
import { assignTargets, targetRecord } from './target-assignment.ts';

const NEW_MEMBER: CurrentAssignment = {
  epoch: 0,
  previousEpoch: 0,
  state: MemberState.STABLE,
  assigned: NO_PARTITIONS,
  pendingRevocation: NO_PARTITIONS,
};

export interface StepContext {
  readonly group: GroupState;
  readonly image: ClusterImage;
  readonly assignors: readonly string[];
  readonly at: Moment;
}

/** The state that a member reports in a heartbeat or join. */
export interface MemberReport {
  readonly memberId: string;
  /** The id under which its state is stored. It differs from `memberId` for a restarted static member. */
  readonly previousId: string;
  readonly metadata: MemberMetadata;
  readonly patterns: ResolvedPatterns;
  /** Undefined if the request did not list the owned partitions. */
  readonly owned: Partitions | undefined;
  /**
   * How current the member's view of its assignment is: 'its state' if it is up to date, 'nothing' if it is joining,
   * and 'its last state' if it missed the last response and is one epoch behind.
   */
  readonly knows: 'its state' | 'nothing' | 'its last state';
}

export interface MemberUpdate {
  readonly records: readonly GroupRecord[];
  readonly before: CurrentAssignment;
  readonly after: CurrentAssignment;
}

/** Stores the member's metadata and advances its assignment one step toward the target. */
export function updateMember(report: MemberReport, context: StepContext): MemberUpdate {
  const { memberId, previousId, metadata, patterns, knows, owned } = report;
  const { group, image } = context;
  const previous = group.members.get(previousId);
  const isSame = previousId === memberId && isDeepStrictEqual(previous, metadata);
  const records: GroupRecord[] = [];
  if (previousId !== memberId) pushAll(records, memberTombstones(group, previousId));
  if (!isSame)
    records.push(groupRecords.make('ConsumerGroupMemberMetadata', { groupId: group.id, memberId }, metadata));
  const target = targetAfter(report, context);
  pushAll(records, target.records);

  const before = group.assignments.get(previousId) ?? NEW_MEMBER;
  const isSettled = isSame && before.state === MemberState.STABLE && before.epoch === target.epoch;
  // Do not advance a member that lost a response. If it lost this one too, it would be two epochs behind and be fenced.
  if (knows === 'its last state' || (knows === 'its state' && isSettled)) return { records, before, after: before };
  const after = reconcile(knows === 'nothing' ? { ...before, epoch: 0 } : before, {
    epoch: target.epoch,
    target: onlySubscribed(target.partitions, metadata, patterns, image),
    owned,
    isFree: (topicId, partition) => group.owners.isFreeFor(previousId, topicId, partition),
  });
  if (previousId !== memberId || after !== before) records.push(assignmentRecord(group.id, memberId, after));
  return { records, before, after };
}

/** A group's first or only member gets its target at once. Others wait for the next periodic target assignment. */
function targetAfter(
  { memberId, previousId, metadata, patterns }: MemberReport,
  { group, image, assignors, at }: StepContext,
): { readonly records: readonly GroupRecord[]; readonly epoch: number; readonly partitions: Partitions } {
  const epoch = needsNewAssignment(group.members.get(previousId), metadata)
    ? group.epoch + 1
    : Math.max(group.epoch, 1);
  const others = group.members.size - (group.members.has(previousId) ? 1 : 0);
  if (epoch > group.assignmentEpoch && (others === 0 || group.assignmentEpoch === 0)) {
    const members = new Map(group.members).set(memberId, metadata);
    if (previousId !== memberId) members.delete(previousId);
    const { records, targets } = assignTargets(group, { members, patterns, epoch }, image, assignors, at.wall);
    return { records, epoch, partitions: targets.get(memberId)! };
  }
  const { id: groupId, metadataHash } = group;
  const partitions = group.targets.get(previousId) ?? NO_PARTITIONS;
  const records = previousId === memberId ? [] : [targetRecord(groupId, memberId, partitions)];
  if (epoch !== group.epoch)
    records.push(groupRecords.make('ConsumerGroupMetadata', { groupId }, { epoch, metadataHash }));
  return { records, epoch: group.assignmentEpoch, partitions };
}

/** Drops unsubscribed topics from the target, so that the member revokes them without waiting for a new one. */
function onlySubscribed(
  target: Partitions,
  { subscribedTopicNames: names, subscribedTopicRegex: pattern }: MemberMetadata,
  patterns: ResolvedPatterns,
  image: ClusterImage,
): Partitions {
  const matched = pattern === null ? [] : patterns.get(pattern);
  if (matched === undefined) return target; // The pattern is not resolved yet.
  const subscribed = new Set([...names, ...matched]);
  return new Map(
    [...target].filter(([topicId]) => {
      const topic = image.topics.get(topicId);
      return topic === undefined || subscribed.has(topic.name);
    }),
  );
}
