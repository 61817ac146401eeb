import { distinctBy, Errors, errorInfo, NO_LEADER, type NodeId, type TopicId, ZERO_UUID } from '@moldau/core';
import { encodedOnce, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  isInternalTopic,
  type PartitionRegistration,
  type TopicImage,
  topicNameError,
} from '@moldau/metadata';
import { type ApiHandler, apiHandler, type RequestContext } from '../../requests/api-handler.ts';
import { PARTITIONS_PER_STEP, runInSteps } from '../../requests/run-in-steps.ts';
import { advertisedEndpoint } from '../advertised-endpoint.ts';
import type { ApiBroker } from '../api-broker.ts';
import { forwardToController } from '../forward-to-controller.ts';
import { allOperations } from '../security/authorized-operations.ts';
import { untilImageChanges } from '../until-image-changes.ts';

type MetadataTopic = ResponseInputOf<'metadata'>['topics'][number];
type RequestedTopic = { readonly topicId: TopicId; readonly name: string | null };
/** Returns the descriptions that were built since the metadata last changed. */
type Described = () => Map<TopicImage, MetadataTopic>;

const CREATION_TIMEOUT_MS = 5000;
const NO_NODES: readonly NodeId[] = [];
/** The first version that may request topics by id. */
const IDS_SINCE = 12;

/** Describes the brokers and topics that this broker knows. Missing topics are auto-created if that is allowed (O3). */
export function metadata(broker: ApiBroker): ApiHandler<'metadata'> {
  const described: Described = untilImageChanges(broker, () => new Map());
  return apiHandler('metadata', (request, context, reply) => {
    if (usesUnsupportedTopicIds(request, context.apiVersion)) return reply(invalidRequestResponse(request));
    const missing = request.allowAutoTopicCreation ? missingTopics(broker, request) : [];
    // Clients such as kafka-go confirm a deletion with this request, which would auto-create the topic again. As in
    // Kafka, the response that triggers the creation still reports the recently deleted topic as unknown.
    const hidden = new Set(
      context.requester.protocol === 'kafka' ? missing.filter((name) => broker.deletedTopics.has(name)) : [],
    );
    const respond = () =>
      runInSteps(broker.requestScheduler, describe(broker, request, context, hidden, described), reply, context.failed);
    if (missing.length === 0) return respond();
    // The controller responds when all brokers have applied the new topics, so the first produce finds its leader.
    createTopics(broker, missing, context, respond);
  });
}

/**
 * Whether the request uses topic ids in a version that has the field but does not support it. Such a request is
 * rejected without any lookup.
 */
export function usesUnsupportedTopicIds({ topics }: RequestOf<'metadata'>, version: number): boolean {
  return version < IDS_SINCE && (topics ?? []).some(({ topicId, name }) => topicId !== ZERO_UUID || name === null);
}

function invalidRequestResponse({ topics }: RequestOf<'metadata'>): ResponseInputOf<'metadata'> {
  const errorCode = Errors.INVALID_REQUEST;
  const rejections = (topics ?? []).map(({ name, topicId }) => ({
    errorCode,
    name: name ?? '',
    topicId,
    partitions: [],
  }));
  return { throttleTimeMs: 0, brokers: [], topics: rejections };
}

function missingTopics({ configuration, image }: ApiBroker, request: RequestOf<'metadata'>): string[] {
  if (!configuration['auto.create.topics.enable']) return [];
  const names = new Set<string>();
  for (const { name } of request.topics ?? [])
    if (name !== null && image.topicNamed(name) === undefined) names.add(name);
  return [...names].filter((name) => topicNameError(name) === undefined && !isInternalTopic(name));
}

function createTopics(broker: ApiBroker, names: string[], { requester }: RequestContext, done: () => void): void {
  const request = {
    topics: names.map((name) => ({ name, numPartitions: -1, replicationFactor: -1, assignments: [], configs: [] })),
    timeoutMs: CREATION_TIMEOUT_MS,
  };
  const failed = () => ({ throttleTimeMs: 0, topics: [] });
  forwardToController(broker, 'createTopics', request, { requester }, failed, ({ topics }) => {
    for (const { name, errorCode, errorMessage } of topics) {
      if (errorCode !== Errors.NONE && errorCode !== Errors.TOPIC_ALREADY_EXISTS) {
        broker.logger.warn(`could not auto-create topic '${name}': ${errorMessage ?? errorInfo(errorCode).name}`);
      }
    }
    done();
  });
}

function* describe(
  broker: ApiBroker,
  request: RequestOf<'metadata'>,
  { apiVersion, requester }: RequestContext,
  hidden: ReadonlySet<string>,
  described: Described,
): Generator<undefined, ResponseInputOf<'metadata'>> {
  const { image } = broker;
  const all = request.topics === null || (apiVersion === 0 && request.topics.length === 0);
  const brokers = [...image.brokers.values()].flatMap((registration) => {
    const endpoint = registration.fenced ? undefined : advertisedEndpoint(registration, requester, broker);
    return endpoint === undefined ? [] : [{ nodeId: registration.id, rack: registration.rack ?? null, ...endpoint }];
  });
  const operations = request.includeTopicAuthorizedOperations && { topicAuthorizedOperations: allOperations.topic };
  const topics: MetadataTopic[] = [];
  let rows = 0;
  for (const requested of all ? [...image.topics.values()] : distinct(request.topics as readonly RequestedTopic[])) {
    const found = 'id' in requested ? requested : lookUp(image, requested, hidden);
    let topic = 'id' in found ? described().get(found) : found;
    if (topic === undefined) {
      topic = yield* describeTopic(found as TopicImage, image, described());
      rows += topic.partitions.length;
    }
    topics.push(operations ? { ...topic, ...operations } : topic);
    if (++rows < PARTITIONS_PER_STEP) continue;
    rows = 0;
    yield;
  }
  return {
    throttleTimeMs: 0,
    brokers,
    clusterId: broker.clusterId,
    controllerId: controllerFor(broker),
    topics: foundFirst(topics),
    ...(request.includeClusterAuthorizedOperations && { clusterAuthorizedOperations: allOperations.cluster }),
  };
}

/** Removes duplicate topics, because describing one costs time for each of its partitions. */
function distinct(topics: readonly RequestedTopic[]): readonly RequestedTopic[] {
  return distinctBy(topics, ({ topicId, name }) => (topicId === ZERO_UUID && name !== null ? `name ${name}` : topicId));
}

/** Puts existing topics first, as Kafka does. Clients that read only the first topic rely on that. */
function foundFirst(topics: readonly MetadataTopic[]): readonly MetadataTopic[] {
  const isFound = ({ errorCode }: MetadataTopic) => errorCode === Errors.NONE;
  return [...topics.filter(isFound), ...topics.filter((topic) => !isFound(topic))];
}

/** Returns the node that clients send admin requests to. Every broker forwards them, so any live broker will do. */
export function controllerFor({ image, quorum, nodeId }: ApiBroker): number {
  const leader = quorum.status().leader;
  return image.brokers.get(leader)?.fenced === false ? leader : nodeId;
}

/** Returns the topic, or else its entry with an error. */
function lookUp(
  image: ClusterImage,
  { topicId, name }: RequestedTopic,
  hidden: ReadonlySet<string>,
): TopicImage | MetadataTopic {
  const byId = name === null || topicId !== ZERO_UUID;
  const topic = byId ? image.topics.get(topicId) : image.topicNamed(name);
  if (topic !== undefined && !hidden.has(topic.name)) return topic;
  const missing = byId
    ? Errors.UNKNOWN_TOPIC_ID
    : (topicNameError(name) && Errors.INVALID_TOPIC_EXCEPTION) || Errors.UNKNOWN_TOPIC_OR_PARTITION;
  return { errorCode: errorInfo(missing).code, name, topicId, partitions: [] };
}

/** If the metadata changes between two steps, `kept` is no longer in use, so no later request gets the result. */
function* describeTopic(
  topic: TopicImage,
  image: ClusterImage,
  kept: ReturnType<Described>,
): Generator<undefined, MetadataTopic> {
  const partitions: MetadataTopic['partitions'][number][] = [];
  for (const partition of topic.partitions) {
    partitions.push(describePartition(partition, image));
    if (partitions.length % PARTITIONS_PER_STEP === 0) yield;
  }
  const description = {
    errorCode: Errors.NONE,
    name: topic.name,
    topicId: topic.id,
    isInternal: isInternalTopic(topic.name),
    partitions: encodedOnce(partitions),
  };
  kept.set(topic, description);
  return description;
}

/** Returns the partition fields that Metadata and DescribeTopicPartitions share. */
export function describePartition(partition: PartitionRegistration, image: ClusterImage) {
  const isOffline = (id: NodeId) => image.brokers.get(id)?.fenced !== false || partition.offline.includes(id);
  return {
    errorCode: partition.leader === NO_LEADER ? Errors.LEADER_NOT_AVAILABLE : Errors.NONE,
    partitionIndex: partition.partition,
    leaderId: partition.leader,
    leaderEpoch: partition.leaderEpoch,
    replicaNodes: partition.replicas,
    isrNodes: partition.isr,
    offlineReplicas: partition.replicas.some(isOffline) ? partition.replicas.filter(isOffline) : NO_NODES,
  };
}
