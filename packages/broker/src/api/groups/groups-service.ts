import { IdMap } from '@moldau/coordinator';
import { byTopic, Errors, errorInfo } from '@moldau/core';
import { type ResponseOf, readAssignment } from '@moldau/kafka-protocol';
import { messages, methods, type Sendable } from '@moldau/rpc';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { GrpcClient } from '../../grpc/grpc-client.ts';
import type { ApiBroker } from '../api-broker.ts';
import { hasTooFewBrokersFor } from '../create-internal-topic.ts';

type DescribedGroup = Sendable<messages.client.DescribedGroup>;

/** The key types of FindCoordinator. */
const KeyType = { GROUP: 0, TRANSACTION: 1 } as const;

/** The gRPC service `moldau.client.v1.Groups`. Its methods translate to Kafka's group APIs. */
export function groupsService(broker: ApiBroker, clients: ClientMethods): ServedMethod[] {
  const { Groups } = methods;
  return [
    clients.unary(Groups.FindCoordinators, ({ groups, transactionalIds }, client, reply) => {
      const findOthers = (ofGroups: readonly Sendable<messages.client.Coordinator>[]) =>
        findCoordinators(broker, client, KeyType.TRANSACTION, transactionalIds, (ofTransactions) =>
          reply({ coordinators: [...ofGroups, ...ofTransactions] }),
        );
      // Skip the group lookup if only transactional ids are requested, because it would create `__consumer_offsets`.
      if (transactionalIds.length === 0)
        findCoordinators(broker, client, KeyType.GROUP, groups, (coordinators) => reply({ coordinators }));
      else if (groups.length === 0) findOthers([]);
      else findCoordinators(broker, client, KeyType.GROUP, groups, findOthers);
    }),
    clients.unary(Groups.List, ({ states, types }, client, reply) => {
      const coverage = broker.groups.shards.watchCoverage();
      client.call('listGroups', { statesFilter: states, typesFilter: types }, ({ errorCode, groups }) => {
        const listed = groups.map(({ groupId, groupType, groupState, protocolType }) => {
          return { group: groupId, type: groupType, state: groupState, protocolType };
        });
        reply({ error: errorCode, groups: listed, ...coverage() });
      });
    }),
    clients.unary(Groups.Describe, ({ groups }, client, reply) => {
      describeGroups(groups, client, (described) => reply({ groups: described }));
    }),
    clients.unary(Groups.Delete, ({ groups, discardsDeadLetters }, client, reply) => {
      const request = { groupsNames: groups, discardsDeadLetters };
      client.callDirect('deleteGroups', request, ({ results }) => {
        reply({ groups: results.map(({ groupId, errorCode }) => ({ group: groupId, error: errorCode })) });
      });
    }),
    ...offsetMethods(clients),
  ];
}

function findCoordinators(
  broker: ApiBroker,
  client: GrpcClient,
  keyType: number,
  coordinatorKeys: readonly string[],
  done: (coordinators: readonly Sendable<messages.client.Coordinator>[]) => void,
): void {
  const topic = keyType === KeyType.GROUP ? '__consumer_offsets' : '__transaction_state';
  client.call('findCoordinator', { keyType, coordinatorKeys }, ({ coordinators }) =>
    done(
      coordinators.map(({ key, errorCode, errorMessage, nodeId, host, port }) => {
        const message = errorMessage === errorInfo(errorCode).meaning ? '' : (errorMessage ?? '');
        const tooFewBrokers = errorCode === Errors.COORDINATOR_NOT_AVAILABLE && hasTooFewBrokersFor(broker, topic);
        return { group: key, error: errorCode, broker: nodeId, host, port, message, tooFewBrokers };
      }),
    ),
  );
}

function offsetMethods(clients: ClientMethods): ServedMethod[] {
  const { Groups } = methods;
  return [
    clients.unary(Groups.FetchOffsets, ({ groups, requireStable }, client, reply) => {
      const requested = groups.map((groupId) => ({ groupId, topics: null }));
      client.call('offsetFetch', { groups: requested, requireStable }, (response) => {
        reply({ groups: response.groups.map(groupOffsets) });
      });
    }),
    clients.unary(Groups.CommitOffsets, ({ group, offsets, retentionMs }, client, reply) => {
      const topics = byTopic(offsets).map(([name, its]) => ({
        name,
        partitions: its.map(({ partition, offset, metadata }) => {
          return { partitionIndex: partition, committedOffset: offset, committedMetadata: metadata };
        }),
      }));
      const retentionTimeMs = retentionMs > 0 ? retentionMs : -1;
      client.call('offsetCommit', { groupId: group, memberId: '', retentionTimeMs, topics }, (response) => {
        reply({ error: Errors.NONE, partitions: response.topics.flatMap(offsetResults) });
      });
    }),
    clients.unary(Groups.DeleteOffsets, ({ group, partitions }, client, reply) => {
      const topics = byTopic(partitions).map(([name, its]) => ({
        name,
        partitions: its.map(({ partition }) => ({ partitionIndex: partition })),
      }));
      client.call('offsetDelete', { groupId: group, topics }, (response) => {
        reply({ error: response.errorCode, partitions: response.topics.flatMap(offsetResults) });
      });
    }),
  ];
}

/**
 * Describes groups of all types. Kafka's DescribeGroups finds only classic groups, so the others are then requested
 * with ConsumerGroupDescribe and ShareGroupDescribe.
 */
function describeGroups(
  groups: readonly string[],
  client: GrpcClient,
  done: (described: readonly DescribedGroup[]) => void,
): void {
  client.call('describeGroups', { groups, includeAuthorizedOperations: false }, (response) => {
    const classic = response.groups.map(classicGroup);
    const others = classic.filter(({ error }) => error === Errors.GROUP_ID_NOT_FOUND).map(({ group }) => group);
    if (others.length === 0) return done(classic);
    client.call('consumerGroupDescribe', { groupIds: others, includeAuthorizedOperations: false }, (described) => {
      const consumer = new IdMap(described.groups.map((group) => [group.groupId, consumerGroup(group)]));
      describeShareGroups(
        classic.map((group) => consumer.get(group.group) ?? group),
        client,
        done,
      );
    });
  });
}

/** Replaces the groups that were not found, if they are share groups. */
function describeShareGroups(
  groups: readonly DescribedGroup[],
  client: GrpcClient,
  done: (described: readonly DescribedGroup[]) => void,
): void {
  const groupIds = groups.filter(({ error }) => error === Errors.GROUP_ID_NOT_FOUND).map(({ group }) => group);
  if (groupIds.length === 0) return done(groups);
  client.call('shareGroupDescribe', { groupIds, includeAuthorizedOperations: false }, (described) => {
    const absent: readonly number[] = [Errors.GROUP_ID_NOT_FOUND, Errors.UNSUPPORTED_VERSION];
    const found = described.groups.filter(({ errorCode }) => !absent.includes(errorCode));
    const share = new IdMap(found.map((group) => [group.groupId, consumerGroup(group, 'share')]));
    done(groups.map((group) => share.get(group.group) ?? group));
  });
}

function classicGroup({
  groupId,
  errorCode,
  groupState,
  protocolType,
  protocolData,
  members,
}: ResponseOf<'describeGroups'>['groups'][number]) {
  return {
    group: groupId,
    error: errorCode,
    type: 'classic',
    state: groupState,
    protocolType,
    assignor: protocolData,
    members: members.map((member) => {
      // The assignments of other protocol types are opaque to the broker.
      const assignment = protocolType === 'consumer' ? readAssignment(member.memberAssignment) : undefined;
      return groupMember(member, member.groupInstanceId, assignment?.assignedPartitions ?? []);
    }),
  };
}

function consumerGroup(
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

function groupOffsets({
  groupId,
  errorCode,
  topics,
}: ResponseOf<'offsetFetch'>['groups'][number]): Sendable<messages.client.GroupOffsets> {
  const offsets = topics.flatMap(({ name, partitions }) =>
    partitions.map((partition) => ({
      topic: name,
      partition: partition.partitionIndex,
      error: partition.errorCode,
      offset: partition.committedOffset,
      leaderEpoch: partition.committedLeaderEpoch,
      metadata: partition.metadata ?? '',
    })),
  );
  return { group: groupId, error: errorCode, offsets };
}

function offsetResults({
  name,
  partitions,
}: {
  readonly name: string;
  readonly partitions: readonly { readonly partitionIndex: number; readonly errorCode: number }[];
}) {
  return partitions.map(({ partitionIndex, errorCode }) => {
    return messages.client.GroupOffsetResult.create({ topic: name, partition: partitionIndex, error: errorCode });
  });
}
