import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import type { GroupState } from './group-state.ts';
import { listed } from './partitions.ts';
import type { AssignedPartitions, CurrentAssignment } from './reconcile.ts';

export function assignmentRecord(groupId: string, memberId: string, current: CurrentAssignment): GroupRecord {
  return groupRecords.make(
    'ConsumerGroupCurrentMemberAssignment',
    { groupId, memberId },
    {
      memberEpoch: current.epoch,
      previousMemberEpoch: current.previousEpoch,
      state: current.state,
      assignedPartitions: listedWithEpochs(current.assigned),
      partitionsPendingRevocation: listedWithEpochs(current.pendingRevocation),
    },
  );
}

function listedWithEpochs(partitions: AssignedPartitions) {
  return listed(partitions).map((topic) => ({
    ...topic,
    assignmentEpochs: topic.partitions.map((partition) => partitions.get(topic.topicId)!.get(partition)!),
  }));
}

export function patternRecord(
  groupId: string,
  regularExpression: string,
  topics: readonly string[],
  { endOffset: version }: ClusterImage,
  { wall: timestamp }: Moment,
): GroupRecord {
  const key = { groupId, regularExpression };
  return groupRecords.make('ConsumerGroupRegularExpression', key, { topics, version, timestamp });
}

/** The tombstones for all records of a member, in the order in which they must be written. */
export function memberTombstones(group: GroupState, memberId: string): GroupRecord[] {
  const key = { groupId: group.id, memberId };
  return [
    ...(group.assignments.has(memberId) ? [groupRecords.make('ConsumerGroupCurrentMemberAssignment', key)] : []),
    ...(group.targets.has(memberId) ? [groupRecords.make('ConsumerGroupTargetAssignmentMember', key)] : []),
    ...(group.members.has(memberId) ? [groupRecords.make('ConsumerGroupMemberMetadata', key)] : []),
  ];
}

export function groupTombstones(group: GroupState): GroupRecord[] {
  const groupId = group.id;
  const members = (of: ReadonlyMap<string, unknown>) => Array.from(of.keys(), (memberId) => ({ groupId, memberId }));
  return [
    ...members(group.assignments).map((key) => groupRecords.make('ConsumerGroupCurrentMemberAssignment', key)),
    ...members(group.targets).map((key) => groupRecords.make('ConsumerGroupTargetAssignmentMember', key)),
    groupRecords.make('ConsumerGroupTargetAssignmentMetadata', { groupId }),
    ...members(group.members).map((key) => groupRecords.make('ConsumerGroupMemberMetadata', key)),
    ...Array.from(group.patterns.keys(), (regularExpression) =>
      groupRecords.make('ConsumerGroupRegularExpression', { groupId, regularExpression }),
    ),
    ...(group.hasPartitionMetadata ? [groupRecords.make('ConsumerGroupPartitionMetadata', { groupId })] : []),
    groupRecords.make('ConsumerGroupMetadata', { groupId }),
  ];
}
