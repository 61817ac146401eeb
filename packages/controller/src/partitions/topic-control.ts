import {
  type Configuration,
  distinctBy,
  Errors,
  type Identity,
  isSchemaRegistry,
  type NodeId,
  pushAll,
  type Random,
  SCHEMAS_TOPIC,
  type TopicId,
  ZERO_UUID,
} from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  hasOperations,
  hasSchemasConfigs,
  isInternalTopic,
  metricName,
  namesSchemasTopic,
  OWNED_BY_REGISTRY,
  ResourceType,
  readOnlyReason,
  schemasTopicSpec,
  type TopicImage,
  topicNameError,
} from '@moldau/metadata';
import { CompactionLags } from '../configuration/compaction-lags.ts';
import {
  type DescribeSettings,
  settingsDescriber,
  storedTopicSetting,
  validateTopicSetting,
} from '../configuration/topic-settings.ts';
import { type Decision, respond } from '../decision.ts';
import { firstLeaderEpoch } from '../remote/restored-epochs.ts';
import type { TieredTopics } from '../remote/tiered-topics.ts';
import {
  type ApiError,
  apiError,
  missingStore,
  newPartition,
  placementFor,
  tieredPlacement,
  validateAssignment,
  validateReplicationFactor,
} from './assignments.ts';
import type { MutationBudget } from './mutation-quotas.ts';
import type { Available } from './partition-control.ts';
import { originalReplicas } from './reassignment.ts';
import type { ReplicaPlacement } from './replica-placement.ts';

/** The maximum number of new partitions per request, so that no decision blocks the controller for long. */
const PARTITIONS_MAX = 10_000;

type NewTopic = RequestOf<'createTopics'>['topics'][number];
type CreatedTopic = ResponseInputOf<'createTopics'>['topics'][number];
type NamedTopic = RequestOf<'deleteTopics'>['topics'][number];
type DeletedTopic = ResponseInputOf<'deleteTopics'>['responses'][number];
type CreatePartitionsResult = ResponseInputOf<'createPartitions'>['results'][number];

/** Plans the new topics and partitions of one decision. It returns their records, or why they cannot be created. */
export interface TopicPlanner {
  create(topic: NewTopic): { readonly topicId: TopicId; readonly records: readonly MetadataRecord[] } | ApiError;
  grow(topic: TopicImage, count: number): readonly MetadataRecord[] | ApiError;
}

/** Creates topics, adds partitions and deletes topics. Each topic of a request succeeds or fails independently. */
export class TopicControl {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;
  readonly #random: Pick<Random, 'uuid'>;
  readonly #available: Available;
  readonly #tiered: TieredTopics;

  constructor(
    image: ClusterImage,
    configuration: Configuration,
    random: Pick<Random, 'uuid'>,
    available: Available,
    tiered: TieredTopics,
  ) {
    this.#tiered = tiered;
    this.#image = image;
    this.#configuration = configuration;
    this.#random = random;
    this.#available = available;
  }

  createTopics(
    request: RequestOf<'createTopics'>,
    budget: MutationBudget,
    identity?: Identity,
  ): Decision<ResponseInputOf<'createTopics'>> {
    const records: MetadataRecord[] = [];
    const placement = placementFor(this.#image, this.#available);
    const created = new Set<string>();
    const duplicateNames = findDuplicateNames(request.topics);
    const describe = settingsDescriber(this.#configuration, this.#image);
    const topics = distinct(request.topics).map((topic): CreatedTopic => {
      const failure = duplicateNames.has(topic.name) ? DUPLICATE_ERROR : this.#validateNewTopic(topic, created);
      const isReserved = topic.name === SCHEMAS_TOPIC && !isSchemaRegistry(identity);
      const planned = failure ?? (isReserved ? REGISTRY_ERROR : this.#plan(topic, placement, describe));
      if ('error' in planned) return { name: topic.name, errorCode: planned.error, errorMessage: planned.message };
      const throttled = request.validateOnly ? undefined : budget.take(planned.created.numPartitions!);
      if (throttled !== undefined)
        return { name: topic.name, errorCode: throttled.error, errorMessage: throttled.message };
      created.add(metricName(topic.name));
      if (!request.validateOnly) pushAll(records, planned.records);
      return planned.created;
    });
    const response = { throttleTimeMs: budget.throttleTimeMs, topics };
    // The registry validates its topic to learn that it does not exist. A deposed controller cannot commit this record (SR4).
    if (request.validateOnly && isSchemaRegistry(identity))
      return respond(response, { records: [metadataRecord('NoOpRecord', {})], reports: [] });
    return respond(response, { records, reports: [] }, { everywhere: true });
  }

  deleteTopics(request: RequestOf<'deleteTopics'>, budget: MutationBudget): Decision<ResponseInputOf<'deleteTopics'>> {
    const wanted = [...request.topics, ...request.topicNames.map((name) => ({ name, topicId: ZERO_UUID }))];
    const deleted: TopicImage[] = [];
    const byTopic = Map.groupBy(wanted, (topic) => this.#findTopic(topic)?.id ?? `${topic.topicId}/${topic.name}`);
    const responses = Array.from(byTopic.values(), ([topic, ...duplicates]): DeletedTopic => {
      const name = [topic!, ...duplicates].find((named) => named.name !== null)?.name ?? null;
      const topicId = [topic!, ...duplicates].find((named) => named.topicId !== ZERO_UUID)?.topicId ?? ZERO_UUID;
      const found = this.#findTopic(topic!);
      const failure =
        duplicates.length > 0
          ? DUPLICATE_ERROR
          : (this.#validateDeletion(topic!, found) ?? budget.take(found!.partitions.length));
      if (failure !== undefined || found === undefined)
        return { name, topicId, errorCode: failure?.error ?? Errors.NONE, errorMessage: failure?.message ?? null };
      deleted.push(found);
      return { name: found.name, topicId: found.id, errorCode: Errors.NONE };
    });
    const records = deleted.map(({ id }) => metadataRecord('RemoveTopicRecord', { topicId: id }));
    return respond(
      { throttleTimeMs: budget.throttleTimeMs, responses },
      { records, reports: [] },
      { everywhere: true },
    );
  }

  createPartitions(
    request: RequestOf<'createPartitions'>,
    budget: MutationBudget,
  ): Decision<ResponseInputOf<'createPartitions'>> {
    const records: MetadataRecord[] = [];
    const placement = placementFor(this.#image, this.#available);
    const duplicateNames = findDuplicateNames(request.topics);
    const results = distinct(request.topics).map(({ name, count, assignments }): CreatePartitionsResult => {
      const topic = this.#image.topicNamed(name);
      const assigned = assignments?.map(({ brokerIds }) => brokerIds);
      const fixed = name === SCHEMAS_TOPIC ? OWNED_BY_REGISTRY : topic && this.#fixedCountReason(topic);
      if (fixed !== undefined) return { name, errorCode: Errors.POLICY_VIOLATION, errorMessage: fixed };
      const planned = duplicateNames.has(name)
        ? DUPLICATE_ERROR
        : this.#addPartitions(topic, count, assigned, placement);
      if ('error' in planned) return { name, errorCode: planned.error, errorMessage: planned.message };
      const throttled = request.validateOnly ? undefined : budget.take(planned.length);
      if (throttled !== undefined) return { name, errorCode: throttled.error, errorMessage: throttled.message };
      if (!request.validateOnly) pushAll(records, planned);
      return { name, errorCode: Errors.NONE };
    });
    return respond({ throttleTimeMs: budget.throttleTimeMs, results }, { records, reports: [] }, { everywhere: true });
  }

  /** Why no request may add partitions to the topic, if that is so. */
  #fixedCountReason({ id, name }: TopicImage): string | undefined {
    if (!isInternalTopic(name)) return readOnlyReason(this.#image, id);
    return `cannot add partitions to '${name}': its partition count determines where each group or transaction is stored, so they would lose their state`;
  }

  planner(): TopicPlanner {
    const placement = placementFor(this.#image, this.#available);
    return {
      create: (given) => {
        const topic = given.name === SCHEMAS_TOPIC ? this.#asStandby(given) : given;
        const failure = this.#validateNewTopic(topic);
        const planned = failure ?? this.#plan(topic, placement, () => []);
        return 'error' in planned ? planned : { topicId: planned.created.topicId as TopicId, records: planned.records };
      },
      grow: (topic, count) => this.#addPartitions(topic, count, undefined, placement),
    };
  }

  /** A mirror of the registry's topic is as durable as one that this cluster's registry would create. */
  #asStandby(topic: NewTopic): NewTopic {
    const own = schemasTopicSpec({ configuration: this.#configuration, image: this.#image });
    const missing = Object.entries(own.configs).filter(
      ([name]) => !topic.configs.some((config) => config.name === name),
    );
    return {
      ...topic,
      replicationFactor: Math.max(topic.replicationFactor, own.replicationFactor),
      configs: [...topic.configs, ...missing.map(([name, value]) => ({ name, value }))],
    };
  }

  /** `created` has the metric names of the topics that the same request creates. */
  #validateNewTopic({ name, configs }: NewTopic, created?: ReadonlySet<string>): ApiError | undefined {
    const nameError = topicNameError(name);
    if (nameError !== undefined) return apiError(Errors.INVALID_TOPIC_EXCEPTION, nameError);
    if (this.#image.topicNamed(name) !== undefined)
      return apiError(Errors.TOPIC_ALREADY_EXISTS, `topic '${name}' exists already`);
    // The message does not name the other topic, because the client may lack the permission to describe it.
    if (this.#image.topicWithMetricName(name) !== undefined || created?.has(metricName(name)))
      return apiError(
        Errors.INVALID_TOPIC_EXCEPTION,
        `'${name}' and an existing topic would collide in metric names, where '.' and '_' are the same`,
      );
    const settingError = configs.map((config) => validateTopicSetting(config.name, config.value)).find(Boolean);
    if (settingError !== undefined) return apiError(Errors.INVALID_CONFIG, settingError);
    if (configs.length === 0) return undefined;
    const overrides = new Map(configs.map((config) => [config.name, config.value]));
    const lags = new CompactionLags(this.#image, this.#configuration);
    return lags.apply({ type: ResourceType.TOPIC, name }, overrides) ?? this.#tiered.validate(name, overrides);
  }

  #plan(
    topic: NewTopic,
    placement: ReplicaPlacement,
    describe: DescribeSettings,
  ): ApiError | { readonly records: readonly MetadataRecord[]; readonly created: CreatedTopic } {
    const assignments = topic.assignments.length > 0 ? this.#assigned(topic) : this.#placed(topic, placement);
    if ('error' in assignments) return assignments;
    const topicId = this.#random.uuid();
    const { name, configs } = topic;
    const overrides = new Map(configs.map((config) => [config.name, storedTopicSetting(config.name, config.value!)]));
    const pinned = topic.assignments.length > 0 && hasOperations(this.#image);
    const records = [
      metadataRecord('TopicRecord', { name, topicId }),
      ...[...overrides].map(([setting, value]) =>
        metadataRecord('ConfigRecord', { resourceType: ResourceType.TOPIC, resourceName: name, name: setting, value }),
      ),
      ...assignments.map((replicas, partition) => newPartition(topicId, partition, replicas, this.#available, pinned)),
      ...this.#tiered.records(topicId, name, overrides),
    ];
    const created = {
      name,
      topicId,
      errorCode: Errors.NONE,
      errorMessage: null,
      numPartitions: assignments.length,
      replicationFactor: assignments[0]!.length,
      configs: describe(overrides),
    };
    return { records, created };
  }

  #placed(topic: NewTopic, placement: ReplicaPlacement): NodeId[][] | ApiError {
    const partitions = topic.numPartitions === -1 ? this.#configuration['num.partitions'] : topic.numPartitions;
    const replicationFactor =
      topic.replicationFactor === -1 ? this.#configuration['default.replication.factor'] : topic.replicationFactor;
    if (partitions < 1) return apiError(Errors.INVALID_PARTITIONS, 'a topic needs at least one partition');
    return this.#place(partitions, replicationFactor, placement);
  }

  #place(
    partitions: number,
    replicationFactor: number,
    placement: ReplicaPlacement,
    existing: readonly (readonly NodeId[])[] = [],
  ): NodeId[][] | ApiError {
    if (placement.placed + partitions > PARTITIONS_MAX)
      return apiError(Errors.POLICY_VIOLATION, `one request may create at most ${PARTITIONS_MAX} partitions`);
    const failure = validateReplicationFactor(replicationFactor, this.#image, this.#available);
    return failure ?? placement.place(partitions, replicationFactor, existing);
  }

  #assigned({ numPartitions, replicationFactor, assignments }: NewTopic): NodeId[][] | ApiError {
    if (numPartitions !== -1 || replicationFactor !== -1)
      return apiError(
        Errors.INVALID_REQUEST,
        'a manual replica assignment requires -1 as the partition count and the replication factor',
      );
    const sorted = [...assignments].sort((a, b) => a.partitionIndex - b.partitionIndex);
    if (sorted.some(({ partitionIndex }, i) => partitionIndex !== i))
      return apiError(
        Errors.INVALID_REPLICA_ASSIGNMENT,
        'in a manual assignment, partitions must be numbered from 0 without gaps',
      );
    const replicas = sorted.map(({ brokerIds }) => [...brokerIds]);
    const failure = validateAssignment(replicas, replicas[0]!.length, this.#image, this.#available);
    return failure ?? (replicas as NodeId[][]);
  }

  #findTopic({ name, topicId }: NamedTopic): TopicImage | undefined {
    return name === null ? this.#image.topics.get(topicId) : this.#image.topicNamed(name);
  }

  #validateDeletion({ name, topicId }: NamedTopic, topic: TopicImage | undefined): ApiError | undefined {
    if ((name === null) === (topicId === ZERO_UUID))
      return apiError(Errors.INVALID_REQUEST, 'specify either the name or the id of a topic');
    if (!this.#configuration['delete.topic.enable'])
      return apiError(Errors.TOPIC_DELETION_DISABLED, 'topics cannot be deleted, because delete.topic.enable is false');
    if (topic?.name === SCHEMAS_TOPIC && hasSchemasConfigs(this.#image.configs.of(ResourceType.TOPIC, SCHEMAS_TOPIC)))
      return this.#validateStandbyDeletion(topic);
    if (topic !== undefined) return undefined;
    return name === null
      ? apiError(Errors.UNKNOWN_TOPIC_ID, 'cannot delete the topic: no topic has this id')
      : apiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, `there is no topic '${name}'`);
  }

  /** Deleting a copy is the remedy for several faults of a mirror. The registry must know whether it will return. */
  #validateStandbyDeletion({ id }: TopicImage): ApiError | undefined {
    const { mirrors } = this.#image;
    if (readOnlyReason(this.#image, id) === undefined) return REGISTRY_ERROR;
    const mirror = mirrors.all.get(mirrors.topic(id)!.mirror)!;
    if (namesSchemasTopic(mirror) !== undefined) return undefined;
    return apiError(
      Errors.POLICY_VIOLATION,
      `the schema registry would become writable, and reuse the source's ids; first run moldau mirror alter ${mirror.name} with --add-topics ${SCHEMAS_TOPIC} to copy it again, or with --add-exclude to give it up, which needs moldau schemas skip-ids afterward`,
    );
  }

  #addPartitions(
    topic: TopicImage | undefined,
    count: number,
    assignments: readonly (readonly number[])[] | undefined,
    placement: ReplicaPlacement,
  ): readonly MetadataRecord[] | ApiError {
    if (topic === undefined)
      return apiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, 'cannot add partitions: there is no such topic');
    const existing = topic.partitions.map(({ replicas }) => replicas);
    const added = count - existing.length;
    if (added < 1)
      return apiError(
        Errors.INVALID_PARTITIONS,
        `the topic has ${existing.length} partitions; the new count must be higher`,
      );
    const replicationFactor = originalReplicas(topic.partitions[0]!).length;
    if (assignments !== undefined && assignments.length !== added)
      return apiError(
        Errors.INVALID_REPLICA_ASSIGNMENT,
        `the request adds ${added} partitions, but assigns replicas to ${assignments.length}`,
      );
    const suitable = assignments
      ? placement
      : tieredPlacement(placement, topic.id, replicationFactor, this.#image, this.#available);
    if ('error' in suitable) return suitable;
    const placed = assignments
      ? (validateAssignment(assignments, replicationFactor, this.#image, this.#available) ??
        (assignments as readonly NodeId[][]))
      : this.#place(added, replicationFactor, suitable, existing);
    if ('error' in placed) return placed;
    const unfit = missingStore(placed.flat(), topic.id, this.#image);
    if (unfit !== undefined) return apiError(Errors.INVALID_REPLICA_ASSIGNMENT, unfit);
    const pinned = assignments !== undefined && hasOperations(this.#image);
    const epoch = firstLeaderEpoch(this.#image, topic.id);
    return placed.map((replicas, i) =>
      newPartition(topic.id, existing.length + i, replicas, this.#available, pinned, epoch),
    );
  }
}

const REGISTRY_ERROR = apiError(Errors.POLICY_VIOLATION, OWNED_BY_REGISTRY);
const DUPLICATE_ERROR = apiError(Errors.INVALID_REQUEST, 'the request lists this topic twice');

/** Keeps one entry per topic name, because the response has one result per name. */
function distinct<Topic extends { readonly name: string }>(topics: readonly Topic[]): Topic[] {
  return distinctBy(topics, ({ name }) => name);
}

function findDuplicateNames(topics: readonly { readonly name: string }[]): ReadonlySet<string> {
  const seen = new Set<string>();
  return new Set(topics.flatMap(({ name }) => (seen.size === seen.add(name).size ? [name] : [])));
}
