import { Errors, uuidToBytes, ZERO_UUID } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import { type PartitionRegistration, ResourceType } from '@moldau/metadata';
import { messages, methods } from '@moldau/rpc';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { GrpcClient } from '../../grpc/grpc-client.ts';
import type { ApiBroker } from '../api-broker.ts';
import { throttleOf } from '../records/data-service.ts';
import { securityMethods } from '../security/security-methods.ts';
import { describeMetadata } from './describe-metadata.ts';
import { describeReplicas } from './describe-replicas.ts';
import { logDirMethods } from './log-dir-methods.ts';
import { reassignmentMethods } from './reassignment-methods.ts';

type ReplicaState = ResponseOf<'describeQuorum'>['topics'][number]['partitions'][number]['currentVoters'][number];

const DEFAULT_TIMEOUT_MS = 30_000;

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
    clients.unary(Admin.DescribeFeatures, (_request, client, reply) => {
      client.call(
        'apiVersions',
        { clientSoftwareName: 'moldau', clientSoftwareVersion: '1' },
        ({ finalizedFeatures }) =>
          reply({ features: finalizedFeatures.map(({ name, maxVersionLevel: level }) => ({ name, level })) }),
      );
    }),
    ...topicMethods(broker, clients),
    ...configMethods(clients),
    ...reassignmentMethods(clients),
    ...securityMethods(broker, clients),
    clients.unary(Admin.ListOffsets, (request, client, reply) => {
      listOffsets(broker, request, client, reply);
    }),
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
      const topics = request.topics.map((topic) => ({
        name: topic.name,
        numPartitions: topic.assignment.length > 0 ? -1 : topic.partitions || -1,
        replicationFactor: topic.assignment.length > 0 ? -1 : topic.replicationFactor || -1,
        assignments: topic.assignment.map(({ replicas }, partitionIndex) => ({
          partitionIndex,
          brokerIds: replicas,
        })),
        configs: [...topic.configs].map(([name, value]) => ({ name, value })),
      }));
      const { timeoutMs, validateOnly } = request;
      client.setClientId(request.client);
      client.call('createTopics', { topics, timeoutMs: timeoutMs || DEFAULT_TIMEOUT_MS, validateOnly }, (created) => {
        // Kafka omits the partition count and replication factor if the client may not describe the topic's configs.
        const sized = created.topics.map((topic) => ({
          ...topic,
          ...(topic.topicConfigErrorCode !== Errors.NONE && sizeOf(broker, topic.name)),
        }));
        reply({ topics: sized.map(topicResult), throttle: throttleOf(created.throttleTimeMs) });
      });
    }),
    clients.unary(Admin.DeleteTopics, (request, client, reply) => {
      const topics = request.topics.map((name) => ({ name, topicId: ZERO_UUID }));
      client.setClientId(request.client);
      client.call('deleteTopics', { topics, timeoutMs: request.timeoutMs || DEFAULT_TIMEOUT_MS }, (deleted) => {
        reply({ topics: deleted.responses.map(topicResult), throttle: throttleOf(deleted.throttleTimeMs) });
      });
    }),
    clients.unary(Admin.CreatePartitions, (request, client, reply) => {
      const { topic: name, partitions: count, assignment } = request;
      const assignments = assignment.length > 0 ? assignment.map(({ replicas }) => ({ brokerIds: replicas })) : null;
      const timeoutMs = request.timeoutMs || DEFAULT_TIMEOUT_MS;
      const kafkaRequest = { topics: [{ name, count, assignments }], timeoutMs, validateOnly: false };
      client.setClientId(request.client);
      client.call('createPartitions', kafkaRequest, ({ results, throttleTimeMs }) => {
        const grown = grownTopic(broker, name, count);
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

function topicResult(result: {
  readonly name: string | null;
  readonly errorCode: number;
  readonly errorMessage: string | null;
  readonly topicId?: string;
  readonly numPartitions?: number;
  readonly replicationFactor?: number;
}) {
  return messages.client.TopicResult.create({
    name: result.name ?? '',
    id: uuidToBytes((result.topicId ?? ZERO_UUID) as typeof ZERO_UUID),
    error: result.errorCode,
    message: result.errorMessage ?? '',
    partitions: result.numPartitions ?? -1,
    replicationFactor: result.replicationFactor ?? -1,
  });
}

/** The names of config sources, indexed by Kafka's `ConfigSource` id. */
const sources = ['', 'topic', 'broker', 'cluster', 'static', 'default', '', '', 'group'];

const resourceTypes = new Map([
  ['broker', ResourceType.BROKER],
  ['group', ResourceType.GROUP],
]);

function configMethods(clients: ClientMethods): ServedMethod[] {
  const { Admin } = methods;
  return [
    clients.unary(Admin.DescribeConfigs, (request, client, reply) => {
      const resources = request.resources.map((resource) => ({ ...resourceOf(resource), configurationKeys: null }));
      client.call('describeConfigs', { resources }, ({ results }) => {
        reply({ results: results.map((result, index) => configResult(result, request.resources[index])) });
      });
    }),
    clients.unary(Admin.AlterConfigs, (request, client, reply) => {
      const configs = [
        ...[...request.set].map(([name, value]) => ({ name, configOperation: 0, value })),
        ...request.remove.map((name) => ({ name, configOperation: 1, value: null })),
      ];
      const resources = [{ ...resourceOf(request.resource), configs }];
      client.call('incrementalAlterConfigs', { resources, validateOnly: request.validateOnly }, ({ responses }) => {
        reply({ error: responses[0]?.errorCode ?? Errors.NONE, message: responses[0]?.errorMessage ?? '' });
      });
    }),
  ];
}

function resourceOf(resource: messages.client.ConfigResource | undefined) {
  const resourceType = resourceTypes.get(resource?.type ?? '') ?? ResourceType.TOPIC;
  return { resourceType, resourceName: resource?.name ?? '' };
}

function configResult(
  result: ResponseOf<'describeConfigs'>['results'][number],
  resource: messages.client.ConfigResource | undefined,
) {
  const entries = result.configs.map((entry) => ({
    name: entry.name,
    value: entry.value ?? '',
    source: sources[entry.configSource] ?? '',
    readOnly: entry.readOnly,
    sensitive: entry.isSensitive,
  }));
  return { resource, error: result.errorCode, message: result.errorMessage ?? '', entries };
}

function listOffsets(
  { image }: ApiBroker,
  request: messages.client.ListOffsetsRequest,
  client: GrpcClient,
  reply: (response: messages.client.ListOffsetsResponse) => void,
): void {
  const topics = request.partitions.map(({ topic, partition, timestamp }) => ({
    name: topic,
    partitions: [{ partitionIndex: partition, timestamp }],
  }));
  const isolationLevel = request.readCommitted ? 1 : 0;
  // Read the ids first, so that an offset of a deleted topic never gets the id of its successor.
  const ids = new Map(topics.map(({ name }) => [name, image.topicNamed(name)?.id ?? ZERO_UUID]));
  client.call('listOffsets', { replicaId: -1, isolationLevel, topics }, (response) => {
    const partitions = response.topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, errorCode, offset, timestamp, leaderEpoch }) => ({
        topic: name,
        partition: partitionIndex,
        error: errorCode,
        offset,
        timestamp,
        leaderEpoch,
        topicId: errorCode === Errors.NONE ? uuidToBytes(ids.get(name)!) : Buffer.alloc(0),
      })),
    );
    reply({ partitions });
  });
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
