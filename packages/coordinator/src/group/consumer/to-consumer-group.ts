import type { Timestamp } from '@moldau/core';
import { type GroupRecord, groupRecords, readAssignment } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import type { ClassicGroup } from '../classic/classic-group.ts';
import { byId, metadataOfClassic, ownedByClassic } from './classic-member.ts';
import { assignmentRecord } from './consumer-records.ts';
import { MemberState } from './reconcile.ts';
import { targetEpochRecord, targetRecord } from './target-assignment.ts';

/**
 * Upgrades a non-empty classic group to consumer group records. Members keep their assignments, and the generation
 * becomes their epoch. Returns a string with the reason if the upgrade is impossible.
 */
export function toConsumerGroup(group: ClassicGroup, image: ClusterImage, wall: Timestamp): GroupRecord[] | string {
  const groupId = group.id;
  const epoch = Math.max(group.generation, 1);
  const [members, targets, assignments]: GroupRecord[][] = [[], [], []];
  for (const member of group.members.values()) {
    if (member.isNew) continue; // It has no generation yet, and joins again after the upgrade.
    const { memberId } = member;
    const metadata = metadataOfClassic(member);
    if (metadata === undefined) return `the subscription of member ${memberId} cannot be read`;
    // During a rebalance no assignment is stored, so use the partitions that the member reported.
    const stored = readAssignment(member.assignment)?.assignedPartitions;
    const partitions = stored === undefined ? ownedByClassic(metadata, image) : byId(stored, image);
    const assigned = new Map(
      Array.from(partitions, ([topicId, numbers]) => [
        topicId,
        new Map([...numbers.keys()].map((each) => [each, epoch])),
      ]),
    );
    const current = { epoch, previousEpoch: epoch, state: MemberState.STABLE, assigned, pendingRevocation: new Map() };
    members!.push(groupRecords.make('ConsumerGroupMemberMetadata', { groupId, memberId }, metadata));
    targets!.push(targetRecord(groupId, memberId, assigned));
    assignments!.push(assignmentRecord(groupId, memberId, current));
  }
  return [
    ...members!,
    groupRecords.make('ConsumerGroupMetadata', { groupId }, { epoch }),
    ...targets!,
    targetEpochRecord(groupId, epoch, wall),
    ...assignments!,
  ];
}
