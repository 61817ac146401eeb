import { maxOf, type Timestamp } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { chooseProtocol } from '../classic/choose-protocol.ts';
import { assignmentBytes, CONSUMER } from './classic-member.ts';
import { groupTombstones } from './consumer-records.ts';
import type { GroupState } from './group-state.ts';
import { NO_PARTITIONS } from './partitions.ts';
import { MemberState } from './reconcile.ts';

/**
 * Downgrades a consumer group that has only classic members. The result has a leader only if all members are
 * reconciled; without a leader, the classic group rebalances.
 */
export function toClassicGroup(group: GroupState, image: ClusterImage, wall: Timestamp): GroupRecord[] {
  const members = Array.from(group.members, ([memberId, metadata]) => {
    const { sessionTimeoutMs, supportedProtocols: protocols } = metadata.classicMemberMetadata!;
    return { memberId, metadata, sessionTimeoutMs, protocols, current: group.assignments.get(memberId) };
  });
  const generation = maxOf(members.map(({ current }) => current?.epoch ?? 0));
  const isSettled =
    group.epoch === generation &&
    members.every(({ current }) => current?.epoch === generation && current.state === MemberState.STABLE);
  const protocol = chooseProtocol(members, members[0]!);
  const value = {
    protocolType: CONSUMER,
    generation,
    protocol,
    leader: isSettled ? members[0]!.memberId : null,
    currentStateTimestamp: wall,
    members: members.map(({ memberId, metadata, sessionTimeoutMs, protocols, current }) => ({
      memberId,
      groupInstanceId: metadata.instanceId,
      clientId: metadata.clientId,
      clientHost: metadata.clientHost,
      rebalanceTimeout: metadata.rebalanceTimeoutMs,
      sessionTimeout: sessionTimeoutMs,
      subscription: protocols.find(({ name }) => name === protocol)?.metadata ?? Buffer.alloc(0),
      assignment: assignmentBytes(current?.assigned ?? NO_PARTITIONS, metadata, image),
    })),
  };
  return [...groupTombstones(group), groupRecords.make('GroupMetadata', { group: group.id }, value)];
}
