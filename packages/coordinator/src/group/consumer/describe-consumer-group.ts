import { Errors } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { GroupCalls } from '../group-calls.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { listed, NO_PARTITIONS, type Partitions } from './partitions.ts';
import { preferredAssignor } from './target-assignment.ts';

type Description = GroupCalls['describeConsumerGroup']['response'];

const MemberType = { CLASSIC: 0, CONSUMER: 1 } as const;

export function describeConsumerGroup(
  group: ConsumerGroup,
  image: ClusterImage,
  assignors: readonly string[],
): Description {
  const members = [];
  for (const [memberId, metadata] of group.members) {
    const current = group.assignments.get(memberId);
    members.push({
      memberId,
      instanceId: metadata.instanceId,
      rackId: metadata.rackId,
      memberEpoch: current?.epoch ?? 0,
      clientId: metadata.clientId,
      clientHost: metadata.clientHost,
      subscribedTopicNames: metadata.subscribedTopicNames,
      subscribedTopicRegex: metadata.subscribedTopicRegex ?? '',
      assignment: named(current?.assigned ?? NO_PARTITIONS, image),
      targetAssignment: named(group.targets.get(memberId) ?? NO_PARTITIONS, image),
      memberType: metadata.classicMemberMetadata === null ? MemberType.CONSUMER : MemberType.CLASSIC,
    });
  }
  return {
    errorCode: Errors.NONE,
    groupId: group.id,
    groupState: group.state,
    groupEpoch: group.epoch,
    assignmentEpoch: group.assignmentEpoch,
    assignorName: preferredAssignor(group.members.values(), assignors),
    members,
  };
}

/** Omits deleted topics. */
function named(assigned: Partitions, image: ClusterImage): Description['members'][number]['assignment'] {
  const topicPartitions = [];
  for (const { topicId, partitions } of listed(assigned)) {
    const topicName = image.topics.get(topicId)?.name;
    if (topicName !== undefined) topicPartitions.push({ topicId, topicName, partitions });
  }
  return { topicPartitions };
}
