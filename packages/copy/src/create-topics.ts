import { Errors } from '@moldau/core';
import {
  ACCEPTS_DEAD_LETTERS,
  brokerError,
  describeTopicConfigs,
  isSetOnTopic,
  type KafkaClientError,
  type KafkaConnection,
  portableConfigs,
} from '@moldau/kafka-client';
import { hasAppendTime, TIMESTAMP_TYPE } from './compare-configs.ts';
import type { CopyOptions } from './copy-options.ts';

/** A topic that the target lacks, or that has too few partitions there. */
export interface MissingTopic {
  readonly name: string;
  readonly partitions: number;
  /** Undefined if the topic exists. */
  readonly configs: ReadonlyMap<string, string> | undefined;
}

const TIMEOUT_MS = 20_000;
/** The first version of CreateTopics in which -1 stands for the broker's replication factor (KIP-464). */
const DEFAULTS_VERSION = 4;
/** A limit on the age of produced records would reject the history that is to be copied. */
const AGE_LIMIT = 'message.timestamp.before.max.ms';
/** Older brokers do not know these. */
const NEWER_CONFIGS = ['message.timestamp.after.max.ms', ACCEPTS_DEAD_LETTERS];

/** Returns the configs for the copy of a topic that has these effective configs. */
export function configsOfCopy(configs: ReadonlyMap<string, string>): Map<string, string> {
  const copied = portableConfigs(configs);
  copied.delete(AGE_LIMIT);
  // The target would replace every timestamp by the time of the copy.
  if (hasAppendTime(configs)) copied.set(TIMESTAMP_TYPE, 'CreateTime');
  return copied;
}

/** Like `provideTopic`, but also reports the configs that are set on the source's topic, and that the new one lacks. */
export async function provideCopyOf(
  options: CopyOptions,
  sourceTopic: string,
  topic: MissingTopic,
): Promise<KafkaClientError | undefined> {
  if (topic.configs === undefined) return await provideTopic(options, topic);
  const [described] = await describeTopicConfigs(options.source, [sourceTopic]);
  const unknown = new Set<string>();
  const error = await provideTopic(options, topic, (name) => unknown.add(name));
  const omitted = (described?.configs ?? [])
    .filter((config) => isSetOnTopic(config) && (!topic.configs!.has(config.name) || unknown.has(config.name)))
    // A mirror sets the age limit on each of its topics, even if it is unlimited.
    .filter(({ name, value }) => name !== AGE_LIMIT || Number.isSafeInteger(Number(value)))
    .map(({ name, value }) => `${name}=${value}`);
  if (error === undefined && omitted.length > 0)
    options.notify(
      `topic '${topic.name}' is created without these configs of the source: ${omitted.sort().join(', ')}`,
    );
  return error;
}

/** Creates a topic on the target or adds partitions to it. Returns the error if the target rejects that for good. */
export async function provideTopic(
  { target, replicationFactor }: Pick<CopyOptions, 'target' | 'replicationFactor'>,
  topic: MissingTopic,
  onUnknownConfig?: (name: string) => void,
): Promise<KafkaClientError | undefined> {
  const { brokers, controllerId } = await target.metadata([]);
  const controller = await target.shared(brokers.get(controllerId) ?? [...brokers.values()][0]!);
  const hasDefaults = (controller.versionOf('createTopics') ?? 0) >= DEFAULTS_VERSION;
  const replicas = replicationFactor ?? (hasDefaults ? -1 : Math.min(3, brokers.size));
  const result = await (topic.configs === undefined
    ? grow(controller, topic)
    : create(controller, topic, replicas, onUnknownConfig));
  const code = result?.errorCode ?? Errors.UNKNOWN_SERVER_ERROR;
  // Another process, or an attempt whose response was lost, has done the same.
  const isDone = code === (topic.configs === undefined ? Errors.INVALID_PARTITIONS : Errors.TOPIC_ALREADY_EXISTS);
  if (code === Errors.NONE || isDone) return undefined;
  const action = topic.configs === undefined ? 'add partitions to' : 'create';
  const error = brokerError(code, `cannot ${action} topic '${topic.name}' on the target`, result?.errorMessage);
  if (error.retriable) throw error;
  return error;
}

async function create(
  controller: KafkaConnection,
  topic: MissingTopic,
  replicationFactor: number,
  onUnknownConfig?: (name: string) => void,
) {
  const attempt = async (configs: readonly (readonly [string, string])[]) => {
    const request = {
      name: topic.name,
      numPartitions: topic.partitions,
      replicationFactor,
      assignments: [],
      configs: configs.map(([name, value]) => ({ name, value })),
    };
    return (await controller.request('createTopics', { topics: [request], timeoutMs: TIMEOUT_MS })).topics[0];
  };
  const configs = new Map(topic.configs);
  for (;;) {
    const result = await attempt([...configs]);
    const message = result?.errorCode === Errors.INVALID_CONFIG ? (result.errorMessage ?? '') : '';
    const unknown = NEWER_CONFIGS.find((name) => configs.has(name) && message.includes(name));
    if (unknown === undefined) return result;
    configs.delete(unknown);
    onUnknownConfig?.(unknown);
  }
}

async function grow(controller: KafkaConnection, { name, partitions }: MissingTopic) {
  const topics = [{ name, count: partitions, assignments: null }];
  return (await controller.request('createPartitions', { topics, timeoutMs: TIMEOUT_MS, validateOnly: false }))
    .results[0];
}
