import { isDeepStrictEqual } from 'node:util';
import { pushAll } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import { assignmentRecord, memberTombstones } from './consumer-records.ts';
import type { GroupState, MemberMetadata, ResolvedPatterns } from './group-state.ts';
import { asksForOthers } from './member-metadata.ts';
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

/** What a member says of itself. */
export interface Speaker {
  readonly memberId: string;
  /** Whose place it has: a static member that comes back has another id. */
  readonly formerId: string;
  readonly metadata: MemberMetadata;
  readonly patterns: ResolvedPatterns;
  /** Undefined: it did not say. */
  readonly owned: Partitions | undefined;
  /** `begins` again, or `missed` the last answer. */
  readonly knows: 'its state' | 'nothing' | 'its last state';
}

export interface MemberStep {
  readonly records: readonly GroupRecord[];
  readonly before: CurrentAssignment;
  readonly after: CurrentAssignment;
}

/** Stores what the member wants now, and brings it one step closer to its target. */
export function takeStep(speaker: Speaker, context: StepContext): MemberStep {
  const { memberId, formerId, metadata, patterns, knows, owned } = speaker;
  const { group, image } = context;
  const former = group.members.get(formerId);
  const isSame = formerId === memberId && isDeepStrictEqual(former, metadata);
  const records: GroupRecord[] = [];
  if (formerId !== memberId) pushAll(records, memberTombstones(group, formerId));
  if (!isSame)
    records.push(groupRecords.make('ConsumerGroupMemberMetadata', { groupId: group.id, memberId }, metadata));
  const target = targetAfter(speaker, context);
  pushAll(records, target.records);

  const before = group.assignments.get(formerId) ?? NEW_MEMBER;
  const isSettled = isSame && before.state === MemberState.STABLE && before.epoch === target.epoch;
  // Should this answer be lost as well, a member that had moved on would be two steps behind and end.
  if (knows === 'its last state' || (knows === 'its state' && isSettled)) return { records, before, after: before };
  const after = reconcile(knows === 'nothing' ? { ...before, epoch: 0 } : before, {
    epoch: target.epoch,
    target: onlySubscribed(target.partitions, metadata, patterns, image),
    owned,
    isFree: (topicId, partition) => group.owners.isFreeFor(formerId, topicId, partition),
  });
  if (formerId !== memberId || after !== before) records.push(assignmentRecord(group.id, memberId, after));
  return { records, before, after };
}

/** The first member of a group gets its target at once. All others wait for the next time that targets are made. */
function targetAfter(
  { memberId, formerId, metadata, patterns }: Speaker,
  { group, image, assignors, at }: StepContext,
): { readonly records: readonly GroupRecord[]; readonly epoch: number; readonly partitions: Partitions } {
  const epoch = asksForOthers(group.members.get(formerId), metadata) ? group.epoch + 1 : Math.max(group.epoch, 1);
  const others = group.members.size - (group.members.has(formerId) ? 1 : 0);
  if (epoch > group.assignmentEpoch && (others === 0 || group.assignmentEpoch === 0)) {
    const members = new Map(group.members).set(memberId, metadata);
    if (formerId !== memberId) members.delete(formerId);
    const { records, targets } = assignTargets(group, { members, patterns, epoch }, image, assignors, at.wall);
    return { records, epoch, partitions: targets.get(memberId)! };
  }
  const { id: groupId, metadataHash } = group;
  const partitions = group.targets.get(formerId) ?? NO_PARTITIONS;
  const records = formerId === memberId ? [] : [targetRecord(groupId, memberId, partitions)];
  if (epoch !== group.epoch)
    records.push(groupRecords.make('ConsumerGroupMetadata', { groupId }, { epoch, metadataHash }));
  return { records, epoch: group.assignmentEpoch, partitions };
}

/** What a member no longer subscribes to it gives up before the next target says so. */
function onlySubscribed(
  target: Partitions,
  { subscribedTopicNames: names, subscribedTopicRegex: pattern }: MemberMetadata,
  patterns: ResolvedPatterns,
  image: ClusterImage,
): Partitions {
  const matched = pattern === null ? [] : patterns.get(pattern);
  if (matched === undefined) return target; // not resolved yet
  const subscribed = new Set([...names, ...matched]);
  return new Map(
    [...target].filter(([topicId]) => {
      const topic = image.topics.get(topicId);
      return topic === undefined || subscribed.has(topic.name);
    }),
  );
}
