import { Errors } from '@moldau/core';
import {
  ACCEPTS_DEAD_LETTERS,
  brokerError,
  type KafkaClientError,
  type KafkaConnection,
  portableConfigs,
} from '@moldau/kafka-client';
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
  return new Map([...portableConfigs(configs)].filter(([name]) => name !== AGE_LIMIT));
}

/** Creates a topic on the target or adds partitions to it. Returns the error if the target rejects that for good. */
export async function provideTopic(
  { target, replicationFactor }: Pick<CopyOptions, 'target' | 'replicationFactor'>,
  topic: MissingTopic,
): Promise<KafkaClientError | undefined> {
  const { brokers, controllerId } = await target.metadata([]);
  const controller = await target.shared(brokers.get(controllerId) ?? [...brokers.values()][0]!);
  const hasDefaults = (controller.versionOf('createTopics') ?? 0) >= DEFAULTS_VERSION;
  const replicas = replicationFactor ?? (hasDefaults ? -1 : Math.min(3, brokers.size));
  const result = await (topic.configs === undefined ? grow(controller, topic) : create(controller, topic, replicas));
  const code = result?.errorCode ?? Errors.UNKNOWN_SERVER_ERROR;
  // Another process, or an attempt whose response was lost, has done the same.
  const isDone = code === (topic.configs === undefined ? Errors.INVALID_PARTITIONS : Errors.TOPIC_ALREADY_EXISTS);
  if (code === Errors.NONE || isDone) return undefined;
  const action = topic.configs === undefined ? 'add partitions to' : 'create';
  const error = brokerError(code, `cannot ${action} topic '${topic.name}' on the target`, result?.errorMessage);
  if (error.retriable) throw error;
  return error;
}

async function create(controller: KafkaConnection, topic: MissingTopic, replicationFactor: number) {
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
  }
}

async function grow(controller: KafkaConnection, { name, partitions }: MissingTopic) {
  const topics = [{ name, count: partitions, assignments: null }];
  return (await controller.request('createPartitions', { topics, timeoutMs: TIMEOUT_MS, validateOnly: false }))
    .results[0];
}
