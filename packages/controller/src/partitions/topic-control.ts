import { type Configuration, Errors, type NodeId, pushAll, type Random, ZERO_UUID } from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { type ClusterImage, metricName, ResourceType, type TopicImage, topicNameError } from '@moldau/metadata';
import { CompactionLags } from '../configuration/compaction-lags.ts';
import { type DescribeSettings, settingsDescriber, topicSettingFault } from '../configuration/topic-settings.ts';
import { answer, type Decision } from '../decision.ts';
import {
  assignmentFault,
  newPartition,
  placementFor,
  type Refusal,
  refusal,
  replicationFactorFault,
} from './assignments.ts';
import type { MutationBudget } from './mutation-quotas.ts';
import type { Available } from './partition-control.ts';
import { formerReplicas } from './reassignment.ts';
import type { ReplicaPlacement } from './replica-placement.ts';

/** In one request, so that no decision holds up the controller for long. */
const PARTITIONS_MAX = 10_000;

type NewTopic = RequestOf<'createTopics'>['topics'][number];
type CreatedTopic = ResponseInputOf<'createTopics'>['topics'][number];
type NamedTopic = RequestOf<'deleteTopics'>['topics'][number];
type DeletedTopic = ResponseInputOf<'deleteTopics'>['responses'][number];
type GrownTopic = ResponseInputOf<'createPartitions'>['results'][number];

/** Creation, growth and deletion of topics. Each topic of a request stands for itself: one may fail, the rest go on. */
export class TopicControl {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;
  readonly #random: Pick<Random, 'uuid'>;
  readonly #available: Available;

  constructor(image: ClusterImage, configuration: Configuration, random: Pick<Random, 'uuid'>, available: Available) {
    this.#image = image;
    this.#configuration = configuration;
    this.#random = random;
    this.#available = available;
  }

  createTopics(request: RequestOf<'createTopics'>, budget: MutationBudget): Decision<ResponseInputOf<'createTopics'>> {
    const records: MetadataRecord[] = [];
    const placement = placementFor(this.#image, this.#available);
    const created = new Map<string, string>();
    const twice = namedTwice(request.topics);
    const describe = settingsDescriber(this.#configuration, this.#image);
    const topics = distinct(request.topics).map((topic): CreatedTopic => {
      const rival = this.#image.topicWithMetricName(topic.name)?.name ?? created.get(metricName(topic.name));
      const fault = twice.has(topic.name) ? NAMED_TWICE : this.#newTopicFault(topic, rival);
      const planned = fault ?? this.#plan(topic, placement, describe);
      if ('error' in planned) return { name: topic.name, errorCode: planned.error, errorMessage: planned.message };
      const putOff = request.validateOnly ? undefined : budget.take(planned.created.numPartitions!);
      if (putOff !== undefined) return { name: topic.name, errorCode: putOff.error, errorMessage: putOff.message };
      created.set(metricName(topic.name), topic.name);
      if (!request.validateOnly) pushAll(records, planned.records);
      return planned.created;
    });
    return answer({ throttleTimeMs: budget.throttleTimeMs, topics }, { records, reports: [] }, { everywhere: true });
  }

  deleteTopics(request: RequestOf<'deleteTopics'>, budget: MutationBudget): Decision<ResponseInputOf<'deleteTopics'>> {
    const wanted = [...request.topics, ...request.topicNames.map((name) => ({ name, topicId: ZERO_UUID }))];
    const doomed: TopicImage[] = [];
    const asked = Map.groupBy(wanted, (topic) => this.#meant(topic)?.id ?? `${topic.topicId}/${topic.name}`);
    const responses = Array.from(asked.values(), ([topic, ...again]): DeletedTopic => {
      const name = [topic!, ...again].find((named) => named.name !== null)?.name ?? null;
      const topicId = [topic!, ...again].find((named) => named.topicId !== ZERO_UUID)?.topicId ?? ZERO_UUID;
      const found = this.#meant(topic!);
      const fault =
        again.length > 0 ? NAMED_TWICE : (this.#deletionFault(topic!, found) ?? budget.take(found!.partitions.length));
      if (fault !== undefined || found === undefined)
        return { name, topicId, errorCode: fault?.error ?? Errors.NONE, errorMessage: fault?.message ?? null };
      doomed.push(found);
      return { name: found.name, topicId: found.id, errorCode: Errors.NONE };
    });
    const records = doomed.map(({ id }) => metadataRecord('RemoveTopicRecord', { topicId: id }));
    return answer({ throttleTimeMs: budget.throttleTimeMs, responses }, { records, reports: [] }, { everywhere: true });
  }

  createPartitions(
    request: RequestOf<'createPartitions'>,
    budget: MutationBudget,
  ): Decision<ResponseInputOf<'createPartitions'>> {
    const records: MetadataRecord[] = [];
    const placement = placementFor(this.#image, this.#available);
    const twice = namedTwice(request.topics);
    const results = distinct(request.topics).map(({ name, count, assignments }): GrownTopic => {
      const topic = this.#image.topicNamed(name);
      const assigned = assignments?.map(({ brokerIds }) => brokerIds);
      const grown = twice.has(name) ? NAMED_TWICE : this.#grow(topic, count, assigned, placement);
      if ('error' in grown) return { name, errorCode: grown.error, errorMessage: grown.message };
      const putOff = request.validateOnly ? undefined : budget.take(grown.length);
      if (putOff !== undefined) return { name, errorCode: putOff.error, errorMessage: putOff.message };
      if (!request.validateOnly) pushAll(records, grown);
      return { name, errorCode: Errors.NONE };
    });
    return answer({ throttleTimeMs: budget.throttleTimeMs, results }, { records, reports: [] }, { everywhere: true });
  }

  #newTopicFault({ name, configs }: NewTopic, rival: string | undefined): Refusal | undefined {
    const nameFault = topicNameError(name);
    if (nameFault !== undefined) return refusal(Errors.INVALID_TOPIC_EXCEPTION, nameFault);
    if (this.#image.topicNamed(name) !== undefined)
      return refusal(Errors.TOPIC_ALREADY_EXISTS, `topic '${name}' exists already`);
    if (rival !== undefined)
      return refusal(Errors.INVALID_TOPIC_EXCEPTION, `'${name}' and the existing '${rival}' would share their metrics`);
    const settingFault = configs.map((config) => topicSettingFault(config.name, config.value)).find(Boolean);
    if (settingFault !== undefined) return refusal(Errors.INVALID_CONFIG, settingFault);
    if (configs.length === 0) return undefined;
    const overrides = new Map(configs.map((config) => [config.name, config.value]));
    return new CompactionLags(this.#image, this.#configuration).apply({ type: ResourceType.TOPIC, name }, overrides);
  }

  #plan(
    topic: NewTopic,
    placement: ReplicaPlacement,
    describe: DescribeSettings,
  ): Refusal | { readonly records: readonly MetadataRecord[]; readonly created: CreatedTopic } {
    const assignments = topic.assignments.length > 0 ? this.#assigned(topic) : this.#placed(topic, placement);
    if ('error' in assignments) return assignments;
    const topicId = this.#random.uuid();
    const { name, configs } = topic;
    const overrides = new Map(configs.map((config) => [config.name, config.value!.trim()]));
    const records = [
      metadataRecord('TopicRecord', { name, topicId }),
      ...[...overrides].map(([setting, value]) =>
        metadataRecord('ConfigRecord', { resourceType: ResourceType.TOPIC, resourceName: name, name: setting, value }),
      ),
      ...assignments.map((replicas, partition) => newPartition(topicId, partition, replicas, this.#available)),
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

  #placed(topic: NewTopic, placement: ReplicaPlacement): NodeId[][] | Refusal {
    const partitions = topic.numPartitions === -1 ? this.#configuration['num.partitions'] : topic.numPartitions;
    const replicationFactor =
      topic.replicationFactor === -1 ? this.#configuration['default.replication.factor'] : topic.replicationFactor;
    if (partitions < 1) return refusal(Errors.INVALID_PARTITIONS, 'a topic needs at least one partition');
    return this.#place(partitions, replicationFactor, placement);
  }

  #place(
    partitions: number,
    replicationFactor: number,
    placement: ReplicaPlacement,
    existing: readonly (readonly NodeId[])[] = [],
  ): NodeId[][] | Refusal {
    if (placement.placed + partitions > PARTITIONS_MAX)
      return refusal(Errors.POLICY_VIOLATION, `more than ${PARTITIONS_MAX} new partitions in one request`);
    const fault = replicationFactorFault(replicationFactor, this.#image, this.#available);
    return fault ?? placement.place(partitions, replicationFactor, existing);
  }

  #assigned({ numPartitions, replicationFactor, assignments }: NewTopic): NodeId[][] | Refusal {
    if (numPartitions !== -1 || replicationFactor !== -1)
      return refusal(Errors.INVALID_REQUEST, 'with an assignment, partitions and replicas are not counted: give -1');
    const sorted = [...assignments].sort((a, b) => a.partitionIndex - b.partitionIndex);
    if (sorted.some(({ partitionIndex }, i) => partitionIndex !== i))
      return refusal(Errors.INVALID_REPLICA_ASSIGNMENT, 'partitions must be numbered from 0 without gaps');
    const replicas = sorted.map(({ brokerIds }) => [...brokerIds]);
    const fault = assignmentFault(replicas, replicas[0]!.length, this.#image, this.#available);
    return fault ?? (replicas as NodeId[][]);
  }

  #meant({ name, topicId }: NamedTopic): TopicImage | undefined {
    return name === null ? this.#image.topics.get(topicId) : this.#image.topicNamed(name);
  }

  #deletionFault({ name, topicId }: NamedTopic, topic: TopicImage | undefined): Refusal | undefined {
    if ((name === null) === (topicId === ZERO_UUID))
      return refusal(Errors.INVALID_REQUEST, 'a topic is named by its name or by its id');
    if (!this.#configuration['delete.topic.enable'])
      return refusal(Errors.TOPIC_DELETION_DISABLED, 'delete.topic.enable is false');
    if (topic !== undefined) return undefined;
    return name === null
      ? refusal(Errors.UNKNOWN_TOPIC_ID, 'no topic has this id')
      : refusal(Errors.UNKNOWN_TOPIC_OR_PARTITION, `there is no topic '${name}'`);
  }

  #grow(
    topic: TopicImage | undefined,
    count: number,
    assignments: readonly (readonly number[])[] | undefined,
    placement: ReplicaPlacement,
  ): readonly MetadataRecord[] | Refusal {
    if (topic === undefined) return refusal(Errors.UNKNOWN_TOPIC_OR_PARTITION, 'there is no such topic');
    const existing = topic.partitions.map(({ replicas }) => replicas);
    const added = count - existing.length;
    if (added < 1)
      return refusal(
        Errors.INVALID_PARTITIONS,
        `the topic has ${existing.length} partitions; their number can only grow`,
      );
    const replicationFactor = formerReplicas(topic.partitions[0]!).length;
    if (assignments !== undefined && assignments.length !== added)
      return refusal(Errors.INVALID_REPLICA_ASSIGNMENT, `${added} partitions are new, ${assignments.length} assigned`);
    const placed = assignments
      ? (assignmentFault(assignments, replicationFactor, this.#image, this.#available) ??
        (assignments as readonly NodeId[][]))
      : this.#place(added, replicationFactor, placement, existing);
    if ('error' in placed) return placed;
    return placed.map((replicas, i) => newPartition(topic.id, existing.length + i, replicas, this.#available));
  }
}

const NAMED_TWICE = refusal(Errors.INVALID_REQUEST, 'named twice in one request');

/** One answer for each name. */
function distinct<Topic extends { readonly name: string }>(topics: readonly Topic[]): Topic[] {
  return [...new Map(topics.map((topic) => [topic.name, topic])).values()];
}

function namedTwice(topics: readonly { readonly name: string }[]): ReadonlySet<string> {
  const seen = new Set<string>();
  return new Set(topics.flatMap(({ name }) => (seen.size === seen.add(name).size ? [name] : [])));
}
