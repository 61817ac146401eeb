import { byTopic, clampToSafeInteger, Errors, uuidFromBytes } from '@moldau/core';
import { type RequestInputOf, type ResponseOf, readAssignment } from '@moldau/kafka-protocol';
import { messages, type Sendable } from '@moldau/rpc';
import type { KafkaCalls, Reply } from './kafka-calls.ts';

export type DescribedGroup = Sendable<messages.client.DescribedGroup>;

/** The key types of FindCoordinator. */
export const KeyType = { GROUP: 0, TRANSACTION: 1 } as const;

/** The fields of a list that does not say which partitions of the coordinators' topic it covers. */
export const UNKNOWN_COVERAGE = { partitionCount: 0, listedPartitions: [], leaders: [] } as const;

export function listGroups(
  { states, types }: messages.client.ListGroupsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.ListGroupsResponse>,
): void {
  kafka.call('listGroups', { statesFilter: states, typesFilter: types }, ({ errorCode, groups }) => {
    const listed = groups.map(({ groupId, groupType, groupState, protocolType }) => {
      return { group: groupId, type: groupType, state: groupState, protocolType };
    });
    reply({ error: errorCode, groups: listed, ...UNKNOWN_COVERAGE });
  });
}

export function fetchOffsets(
  { groups, requireStable }: messages.client.FetchOffsetsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.FetchOffsetsResponse>,
): void {
  const requested = groups.map((groupId) => ({ groupId, topics: null }));
  kafka.call('offsetFetch', { groups: requested, requireStable }, (response) => {
    reply({ groups: response.groups.map(groupOffsets) });
  });
}

export function commitOffsets(
  { group, offsets, retentionMs }: messages.client.CommitOffsetsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.GroupOffsetResults>,
): void {
  const topics = byTopic(offsets).map(([name, its]) => ({
    name,
    partitions: its.map(({ partition, offset, metadata }) => {
      return { partitionIndex: partition, committedOffset: offset, committedMetadata: metadata };
    }),
  }));
  const retentionTimeMs = retentionMs > 0 ? retentionMs : -1;
  kafka.call('offsetCommit', { groupId: group, memberId: '', retentionTimeMs, topics }, (response) => {
    reply({ error: Errors.NONE, partitions: response.topics.flatMap(offsetResults) });
  });
}

export function deleteOffsets(
  { group, partitions }: messages.client.DeleteOffsetsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.GroupOffsetResults>,
): void {
  const topics = byTopic(partitions).map(([name, its]) => ({
    name,
    partitions: its.map(({ partition }) => ({ partitionIndex: partition })),
  }));
  kafka.call('offsetDelete', { groupId: group, topics }, (response) => {
    reply({ error: response.errorCode, partitions: response.topics.flatMap(offsetResults) });
  });
}

/** Commits the offsets in a message of a member's stream. */
export function commitMemberOffsets(
  { commit, memberEpoch, offsets }: Pick<messages.client.MemberRequest, 'commit' | 'memberEpoch' | 'offsets'>,
  { groupId, memberId, instanceId }: { groupId: string; memberId: string; instanceId: string | null },
  kafka: KafkaCalls,
  reply: (response: messages.client.MemberResponse) => void,
): void {
  const topics = offsets.map(({ topic: name, topicId, partition: partitionIndex, offset, leaderEpoch, metadata }) => {
    const committed = { committedOffset: offset, committedLeaderEpoch: leaderEpoch, committedMetadata: metadata };
    return { name, topicId: uuidFromBytes(topicId), partitions: [{ partitionIndex, ...committed }] };
  });
  const request = { groupId, memberId, groupInstanceId: instanceId, generationIdOrMemberEpoch: memberEpoch, topics };
  const retentionTimeMs = offsets.reduce((longest, { retentionMs }) => Math.max(longest, retentionMs), 0) || -1;
  kafka.call('offsetCommit', { ...request, retentionTimeMs }, (response) => {
    const errors = response.topics.flatMap(offsetResults).filter(({ error }) => error !== Errors.NONE);
    reply(messages.client.MemberResponse.create({ commit, errors }));
  });
}

/** The entry of an OffsetFetch request for the partitions of a consumer. */
export function committedQuery({ group: groupId, memberId, memberEpoch, topics }: messages.client.CommittedRequest) {
  const member = memberId === '' ? { memberId: null, memberEpoch: -1 } : { memberId, memberEpoch };
  const requested = topics.map(({ topic: name, topicId, partitions }) => {
    return { name, topicId: uuidFromBytes(topicId), partitionIndexes: partitions };
  });
  return { groupId, ...member, topics: requested } satisfies NonNullable<RequestInputOf<'offsetFetch'>['groups']>[0];
}

export function classicGroup({
  groupId,
  errorCode,
  groupState,
  protocolType,
  protocolData,
  members,
}: ResponseOf<'describeGroups'>['groups'][number]): DescribedGroup {
  return {
    group: groupId,
    error: errorCode,
    type: 'classic',
    state: groupState,
    protocolType,
    assignor: protocolData,
    members: members.map((member) => {
      // The assignments of other protocol types are opaque.
      const assignment = protocolType === 'consumer' ? readAssignment(member.memberAssignment) : undefined;
      return groupMember(member, member.groupInstanceId, assignment?.assignedPartitions ?? []);
    }),
  };
}

export function consumerGroup(
  {
    groupId,
    errorCode,
    groupState,
    assignorName,
    members,
  }: ResponseOf<'consumerGroupDescribe' | 'shareGroupDescribe'>['groups'][number],
  type: 'consumer' | 'share' = 'consumer',
): DescribedGroup {
  return {
    group: groupId,
    error: errorCode,
    type,
    state: groupState,
    protocolType: type,
    assignor: assignorName,
    members: members.map((member) => {
      const assigned = member.assignment.topicPartitions.map(({ topicName: topic, partitions }) => {
        return { topic, partitions };
      });
      return groupMember(member, 'instanceId' in member ? member.instanceId : null, assigned);
    }),
  };
}

function groupMember(
  { memberId, clientId, clientHost }: { memberId: string; clientId: string; clientHost: string },
  instanceId: string | null,
  assignment: readonly Sendable<messages.client.AssignedPartitions>[],
): Sendable<messages.client.GroupMember> {
  const host = clientHost.replace(/^\//, ''); // Kafka's APIs report a host as `/10.0.0.1`.
  return { id: memberId, instanceId: instanceId ?? '', clientId, host, assignment };
}

export function groupOffsets({
  groupId,
  errorCode,
  topics,
}: ResponseOf<'offsetFetch'>['groups'][number]): messages.client.GroupOffsets {
  const offsets = topics.flatMap(({ name, partitions }) =>
    partitions.map((partition) => ({
      topic: name,
      partition: partition.partitionIndex,
      error: partition.errorCode,
      offset: clampToSafeInteger(partition.committedOffset),
      leaderEpoch: partition.committedLeaderEpoch,
      metadata: partition.metadata ?? '',
    })),
  );
  return { group: groupId, error: errorCode, offsets };
}

export function offsetResults({
  name,
  partitions,
}: {
  readonly name: string;
  readonly partitions: readonly { readonly partitionIndex: number; readonly errorCode: number }[];
}): messages.client.GroupOffsetResult[] {
  return partitions.map(({ partitionIndex, errorCode }) => {
    return messages.client.GroupOffsetResult.create({ topic: name, partition: partitionIndex, error: errorCode });
  });
}
