import { Errors, uuidToBytes, ZERO_UUID } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import type { PartitionRegistration } from '@moldau/metadata';
import { type messages, methods } from '@moldau/rpc';
import {
  alterConfigs,
  createPartitionsRequest,
  createTopicsRequest,
  DEFAULT_TIMEOUT_MS,
  deleteRecords,
  deleteTopics,
  describeConfigs,
  describeFeatures,
  listOffsets,
  throttleOf,
  topicResult,
} from '@moldau/translation';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { GrpcClient } from '../../grpc/grpc-client.ts';
import type { ApiBroker } from '../api-broker.ts';
import { securityMethods } from '../security/security-methods.ts';
import { describeMetadata } from './describe-metadata.ts';
import { describeReplicas } from './describe-replicas.ts';
import { logDirMethods } from './log-dir-methods.ts';
import { reassignmentMethods } from './reassignment-methods.ts';

type ReplicaState = ResponseOf<'describeQuorum'>['topics'][number]['partitions'][number]['currentVoters'][number];

/** The gRPC service `moldau.client.v1.Admin`. Most methods translate to a Kafka API. */
export function adminService(broker: ApiBroker, clients: ClientMethods): ServedMethod[] {
  const { Admin } = methods;
  return [
    clients.unary(Admin.Metadata, (request, client, reply) => {
      describeMetadata(broker, request, client, reply);
    }),
    clients.unary(Admin.DescribeReplicas, (request, client, reply) => {
      reply(describeReplicas(broker, request, client.requester));
    }),
    ...logDirMethods(broker, clients),
    clients.unary(Admin.DescribeQuorum, (_request, client, reply) => {
      describeQuorum(broker, client, reply);
    }),
    clients.unary(Admin.DescribeFeatures, describeFeatures),
    ...topicMethods(broker, clients),
    clients.unary(Admin.DescribeConfigs, describeConfigs),
    clients.unary(Admin.AlterConfigs, alterConfigs),
    ...reassignmentMethods(clients),
    ...securityMethods(broker, clients),
    clients.unary(Admin.ListOffsets, (request, client, reply) => {
      listOffsets(request, client, (topic) => broker.image.topicNamed(topic)?.id, reply);
    }),
    clients.unary(Admin.DeleteRecords, deleteRecords),
    clients.unary(Admin.ElectLeaders, (request, client, reply) => {
      const topicPartitions = request.partitions.map(({ topic, partition }) => ({ topic, partitions: [partition] }));
      const kafkaRequest = {
        electionType: request.unclean ? 1 : 0,
        topicPartitions: topicPartitions.length > 0 ? topicPartitions : null,
        timeoutMs: request.timeoutMs || DEFAULT_TIMEOUT_MS,
      };
      client.call('electLeaders', kafkaRequest, ({ errorCode, replicaElectionResults }) => {
        const partitions = replicaElectionResults.flatMap(({ topic, partitionResult }) =>
          partitionResult.map((result) => ({
            topic,
            partition: result.partitionId,
            error: result.errorCode,
            message: result.errorMessage ?? '',
          })),
        );
        reply({ error: errorCode, partitions });
      });
    }),
  ];
}

function topicMethods(broker: ApiBroker, clients: ClientMethods): ServedMethod[] {
  const { Admin } = methods;
  return [
    clients.unary(Admin.CreateTopics, (request, client, reply) => {
      client.setClientId(request.client);
      client.call('createTopics', createTopicsRequest(request), (created) => {
        // Kafka omits the partition count and replication factor if the client may not describe the topic's configs.
        const sized = created.topics.map((topic) => ({
          ...topic,
          ...(topic.topicConfigErrorCode !== Errors.NONE && sizeOf(broker, topic.name)),
        }));
        reply({ topics: sized.map(topicResult), throttle: throttleOf(created.throttleTimeMs) });
      });
    }),
    clients.unary(Admin.DeleteTopics, (request, client, reply) => {
      client.setClientId(request.client);
      deleteTopics(request, client, reply);
    }),
    clients.unary(Admin.CreatePartitions, (request, client, reply) => {
      client.setClientId(request.client);
      client.call('createPartitions', createPartitionsRequest(request), ({ results, throttleTimeMs }) => {
        const grown = grownTopic(broker, request.topic, request.partitions);
        reply({
          topics: results.map((result) => topicResult({ ...result, ...(result.errorCode === Errors.NONE && grown) })),
          throttle: throttleOf(throttleTimeMs),
        });
      });
    }),
  ];
}

/**
 * Returns the topic id and sizes, which Kafka's CreatePartitions response lacks. The partition count comes from the
 * request, because this broker's image may not contain the new partitions yet.
 */
function grownTopic({ image }: ApiBroker, name: string, numPartitions: number) {
  const topicId = image.topicNamed(name)?.id ?? ZERO_UUID;
  return { topicId, numPartitions, replicationFactor: replicationFactorOf(image.partition(topicId, 0)) };
}

function sizeOf({ image }: ApiBroker, name: string) {
  const partitions = image.topicNamed(name)?.partitions;
  return partitions && { numPartitions: partitions.length, replicationFactor: replicationFactorOf(partitions[0]) };
}

/** The replicas that a reassignment is adding do not count. */
function replicationFactorOf(partition: PartitionRegistration | undefined): number {
  return partition === undefined ? -1 : partition.replicas.length - partition.adding.length;
}

function describeQuorum(
  broker: ApiBroker,
  client: GrpcClient,
  reply: (response: messages.client.DescribeQuorumResponse) => void,
): void {
  const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
  client.call('describeQuorum', { topics }, (response) => {
    const quorum = response.topics[0]?.partitions[0];
    const addressOf = ({ replicaId, replicaDirectoryId }: ReplicaState) =>
      broker.image.voters?.find(({ id, directoryId }) => id === replicaId && directoryId === replicaDirectoryId)
        ?.address;
    const members = (states: readonly ReplicaState[] | undefined) =>
      (states ?? []).map((state) => ({
        id: state.replicaId,
        directoryId: uuidToBytes(state.replicaDirectoryId),
        logEndOffset: state.logEndOffset,
        lastCaughtUpMs: state.lastCaughtUpTimestamp,
        lastFetchMs: state.lastFetchTimestamp,
        address: addressOf(state) ?? '',
      }));
    reply({
      error: response.errorCode || (quorum?.errorCode ?? Errors.UNKNOWN_SERVER_ERROR),
      clusterId: broker.clusterId,
      leaderId: quorum?.leaderId ?? -1,
      leaderEpoch: quorum?.leaderEpoch ?? -1,
      highWatermark: quorum?.highWatermark ?? -1,
      voters: members(quorum?.currentVoters),
      observers: members(quorum?.observers),
    });
  });
}
