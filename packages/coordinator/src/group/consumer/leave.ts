import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import { assignmentRecord, memberTombstones } from './consumer-records.ts';
import { type GroupState, STATIC_LEAVE_EPOCH } from './group-state.ts';
import { NO_PARTITIONS } from './partitions.ts';
import { MemberState } from './reconcile.ts';
import { targetEpochRecord } from './target-assignment.ts';

/** Removing the last member also advances the assignment epoch, so that the next member finds no pending assignment. */
export function removeMembers(group: GroupState, memberIds: ReadonlySet<string>, { wall }: Moment): GroupRecord[] {
  const groupId = group.id;
  const epoch = group.epoch + 1;
  const isEmptied = memberIds.size === group.members.size;
  return [
    ...[...memberIds].flatMap((memberId) => memberTombstones(group, memberId)),
    groupRecords.make('ConsumerGroupMetadata', { groupId }, { epoch, metadataHash: group.metadataHash }),
    ...(isEmptied ? [targetEpochRecord(groupId, epoch, wall)] : []),
  ];
}

/**
 * Handles a static member that leaves in order to restart. It keeps its assignment until its session expires. The
 * partitions that it was revoking count as revoked.
 */
export function leaveTemporarily(group: GroupState, memberId: string): GroupRecord[] {
  const { epoch: previousEpoch = 0, assigned = NO_PARTITIONS } = group.assignments.get(memberId) ?? {};
  const away = {
    epoch: STATIC_LEAVE_EPOCH,
    previousEpoch,
    state: MemberState.STABLE,
    assigned,
    pendingRevocation: NO_PARTITIONS,
  };
  return [assignmentRecord(group.id, memberId, away)];
}
