import { Errors } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { GroupCalls } from '../group-calls.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { listed, NO_PARTITIONS, type Partitions } from './partitions.ts';
import { preferredAssignor } from './target-assignment.ts';

const MemberType = { CLASSIC: 0, CONSUMER: 1 } as const;

export function describeConsumerGroup(
  group: ConsumerGroup,
  image: ClusterImage,
  assignors: readonly string[],
): GroupCalls['describeConsumerGroup']['response'] {
  const named = (partitions: Partitions) => ({
    topicPartitions: listed(partitions).flatMap((topic) => {
      const topicName = image.topics.get(topic.topicId)?.name;
      return topicName === undefined ? [] : { ...topic, topicName }; // Omit deleted topics.
    }),
  });
  return {
    errorCode: Errors.NONE,
    groupId: group.id,
    groupState: group.state,
    groupEpoch: group.epoch,
    assignmentEpoch: group.assignmentEpoch,
    assignorName: preferredAssignor(group.members.values(), assignors),
    members: Array.from(group.members, ([memberId, metadata]) => {
      const { epoch = 0, assigned = NO_PARTITIONS } = group.assignments.get(memberId) ?? {};
      return {
        ...metadata,
        subscribedTopicRegex: metadata.subscribedTopicRegex ?? '',
        memberId,
        memberEpoch: epoch,
        assignment: named(assigned),
        targetAssignment: named(group.targets.get(memberId) ?? NO_PARTITIONS),
        memberType: metadata.classicMemberMetadata === null ? MemberType.CONSUMER : MemberType.CLASSIC,
      };
    }),
  };
}
