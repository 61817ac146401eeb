// Finds the topics that a mirror copies, and has the controller create them, add partitions and copy their configs.
import { Errors, NameFilter, uuidToBytes } from '@moldau/core';
import {
  brokerError,
  COPY_CHECKPOINT_TOPIC,
  describeTopicConfigs,
  isSetOnTopic,
  type KafkaClient,
  portableValue,
  type TopicMetadata,
} from '@moldau/kafka-client';
import {
  ACCEPTS_DEAD_LETTERS,
  type ClusterImage,
  isInternalTopic,
  isMirroredConfig,
  type Mirror,
  ResourceType,
} from '@moldau/metadata';
import { type messages, methods } from '@moldau/rpc';
import { expected } from '../mirror-error.ts';
import { callController, type MirrorHost } from '../mirror-host.ts';
import { sourceTopicProblem } from '../source/source-partitions.ts';

export type PlannedTopic = messages.client.PlannedMirrorTopic & {
  /** What the controller must apply, or undefined if the topic is skipped or up to date. */
  readonly change?: messages.peer.SourceTopic | undefined;
  /** Whether the source's topic accepts dead letters. An older controller would reject that config in `change`. */
  readonly acceptsDeadLetters?: boolean;
};

export interface PlanOptions {
  readonly adopt: boolean;
  readonly deleteOffsets?: boolean;
  /** The mirror before the command, if it existed. Its start does not apply to a topic that it already selected. */
  readonly previous: Mirror | undefined;
}

type SourceConfigs = {
  readonly copied: messages.peer.MirrorSetting[];
  readonly omitted: string[];
  readonly acceptsDeadLetters: boolean;
};

const TOPICS_PER_REQUEST = 100;
/** Kafka 4 has replaced this config by `message.timestamp.before.max.ms` and `message.timestamp.after.max.ms`. */
const REMOVED_CONFIG = 'message.timestamp.difference.max.ms';

const LOOP =
  "it is a copy of this mirror's own copy, because the clusters mirror each other; exclude each mirror's prefix from the other with --add-exclude";

/** Compares the source's topics with this cluster's. A topic that the mirror has stays, even if it no longer matches. */
export async function planTopics(
  client: KafkaClient,
  mirror: Mirror,
  image: ClusterImage,
  { adopt, deleteOffsets = false, previous }: PlanOptions,
): Promise<PlannedTopic[]> {
  const metadata = await client.metadata(null);
  const filter = new NameFilter(mirror.topics, mirror.excludedTopics);
  const earlier = new NameFilter(previous?.topics ?? [], previous?.excludedTopics);
  const ownOf = (sourceName: string) => {
    const id = image.topicNamed(mirror.prefix + sourceName)?.id;
    const known = id && image.mirrors.topic(id);
    return known?.mirror === mirror.name ? known : undefined;
  };
  const sources = [...metadata.topics.values()]
    .filter(({ name, isInternal }) => !isInternal && !isInternalTopic(name) && name !== COPY_CHECKPOINT_TOPIC)
    .filter(({ name }) => ownOf(name) !== undefined || filter.accepts(name))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
  const active = sources.filter(({ name }) => (ownOf(name)?.state ?? 'mirroring') === 'mirroring');
  const configs = await readConfigs(client, active);
  return sources.map((source): PlannedTopic => {
    const [own, found] = [ownOf(source.name), configs.get(source.name)];
    const name = mirror.prefix + source.name;
    const topic = {
      name,
      sourceName: source.name,
      partitions: source.partitions.length,
      omittedConfigs: [],
      sourceStartOffsets: [],
    };
    // The leaders report a topic that was created again as a fault.
    if (found === undefined || (own !== undefined && sourceTopicProblem(metadata, own) !== undefined))
      return { ...topic, action: 'keep', reason: '' };
    if (own === undefined && isLoop(source.name, mirror.prefix, ownOf))
      return { ...topic, action: 'skip', reason: LOOP };
    const conflict = own === undefined ? conflictOf(image, name, source, adopt) : undefined;
    if (conflict !== undefined) return { ...topic, action: 'skip', reason: conflict };
    if (typeof found === 'string') return { ...topic, action: own === undefined ? 'skip' : 'keep', reason: found };
    const change = {
      sourceName: source.name,
      sourceTopicId: uuidToBytes(source.topicId),
      partitions: topic.partitions,
      configs: found.copied,
      adopt,
      deleteOffsets,
      isDiscovered: earlier.accepts(source.name),
    };
    const described = {
      ...topic,
      reason: '',
      omittedConfigs: found.omitted,
      acceptsDeadLetters: found.acceptsDeadLetters,
    };
    if (own === undefined) return { ...described, action: image.topicNamed(name) ? 'adopt' : 'create', change };
    return { ...described, action: 'keep', change: isCurrent(image, name, change) ? undefined : change };
  });
}

/** Sends the changes of a plan, and returns it with the controller's rejections. */
export async function applyTopics(
  host: MirrorHost,
  mirror: Mirror,
  plan: readonly PlannedTopic[],
): Promise<PlannedTopic[]> {
  const changes = plan.flatMap(({ change }) => change ?? []);
  const rejected = new Map<string, string>();
  for (let at = 0; at < changes.length; at += TOPICS_PER_REQUEST) {
    const request = { mirror: mirror.name, topics: changes.slice(at, at + TOPICS_PER_REQUEST), validateOnly: false };
    const { topics } = await callController(host, methods.Controller.SyncMirrorTopics, request);
    for (const { name, error, message } of topics) if (error !== Errors.NONE) rejected.set(name, message);
  }
  for (const { name, acceptsDeadLetters } of plan) {
    const isSet = host.image.configs.of(ResourceType.TOPIC, name).has(ACCEPTS_DEAD_LETTERS);
    if (!acceptsDeadLetters || isSet || rejected.has(name)) continue;
    // A group that needs the topic reports it if this cluster rejects the config.
    await host.groups.setConfig({ type: ResourceType.TOPIC, name }, ACCEPTS_DEAD_LETTERS, 'true').catch(expected);
  }
  return plan.map((topic) => {
    const reason = rejected.get(topic.name);
    return reason === undefined ? topic : { ...topic, action: topic.action === 'keep' ? 'keep' : 'skip', reason };
  });
}

/** One round of topic discovery, partition growth and config sync. */
export async function syncTopics(host: MirrorHost, mirror: Mirror): Promise<PlannedTopic[]> {
  const client = await host.sources.shared(mirror);
  return applyTopics(host, mirror, await planTopics(client, mirror, host.image, { adopt: false, previous: mirror }));
}

/** Explains why a topic is skipped, or why its partitions and configs do not follow the source. */
export function topicProblem({ name, action, reason }: PlannedTopic): string {
  return `${action === 'skip' ? `${name} is not copied` : `the partitions and configs of ${name} are not updated`}: ${reason}`;
}

/**
 * Whether a topic has gone from this mirror to the source twice, as `b.a.b.a.orders` has with the prefix `a.` here and
 * `b.` there. A single round could be a coincidence of names.
 */
function isLoop(sourceName: string, prefix: string, ownOf: (sourceName: string) => unknown): boolean {
  for (let length = prefix.length; prefix !== '' && 2 * length < sourceName.length; length++) {
    const round = sourceName.slice(0, length);
    const isRepeated = round.endsWith(prefix) && sourceName.startsWith(round, length);
    if (isRepeated && ownOf(sourceName.slice(length)) && ownOf(sourceName.slice(2 * length))) return true;
  }
  return false;
}

function conflictOf(image: ClusterImage, name: string, source: TopicMetadata, adopt: boolean): string | undefined {
  if (source.errorCode !== Errors.NONE) return brokerError(source.errorCode, 'the source cannot describe it').message;
  const local = image.topicNamed(name);
  if (local === undefined) return undefined;
  const other = image.mirrors.topic(local.id);
  if (other !== undefined && other.state !== 'promoted') return `mirror '${other.mirror}' already copies it`;
  if (!adopt) return 'a topic with this name exists here; use --adopt if it has the same records, or else --prefix';
  if (local.partitions.length <= source.partitions.length) return undefined;
  return `it has ${local.partitions.length} partitions here, but only ${source.partitions.length} on the source`;
}

function isCurrent(image: ClusterImage, name: string, { partitions, configs }: messages.peer.SourceTopic): boolean {
  const current = image.configs.of(ResourceType.TOPIC, name);
  const hasPartitions = image.topicNamed(name)!.partitions.length >= partitions;
  return hasPartitions && configs.every((config) => current.get(config.name) === config.value.trim());
}

/** Reads the effective configs, because a default of the source, such as endless retention, may differ from ours. */
async function readConfigs(
  client: KafkaClient,
  topics: readonly TopicMetadata[],
): Promise<Map<string, SourceConfigs | string>> {
  const found = new Map<string, SourceConfigs | string>(
    topics.map(({ name }) => [name, 'the source omits its configs']),
  );
  const isCopied = (name: string) => isMirroredConfig(name) && name !== REMOVED_CONFIG;
  for (let at = 0; at < topics.length; at += TOPICS_PER_REQUEST) {
    const names = topics.slice(at, at + TOPICS_PER_REQUEST).map(({ name }) => name);
    for (const { resourceName, errorCode, configs } of await describeTopicConfigs(client, names)) {
      const copied = configs.flatMap(({ name, value }) =>
        isCopied(name) && value !== null ? { name, value: portableValue(name, value) } : [],
      );
      const own = configs.filter((config) => isSetOnTopic(config) && !isCopied(config.name));
      const acceptsDeadLetters = own.some(
        ({ name, value }) => name === ACCEPTS_DEAD_LETTERS && /^true$/i.test(value ?? ''),
      );
      const omitted = own.flatMap(({ name }) => (name === ACCEPTS_DEAD_LETTERS ? [] : name)).sort();
      found.set(
        resourceName,
        errorCode === Errors.NONE ? { copied, omitted, acceptsDeadLetters } : configsProblem(errorCode),
      );
    }
  }
  return found;
}

function configsProblem(errorCode: number): string {
  return errorCode === Errors.TOPIC_AUTHORIZATION_FAILED
    ? 'the source denies DescribeConfigs on the topic; add that ACL there'
    : brokerError(errorCode, 'the source cannot describe its configs').message;
}
