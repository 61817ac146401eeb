import { Errors } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import type { KafkaClient } from './kafka-client.ts';
import { brokerError, KafkaClientError } from './kafka-client-error.ts';

/** The topic config that allows share groups to write their dead letters to it. */
export const ACCEPTS_DEAD_LETTERS = 'errors.deadletterqueue.group.enable';

const TOPIC_RESOURCE = 2;
const TOPICS_PER_REQUEST = 500;
const DYNAMIC_TOPIC_CONFIG = 1;

/** The configs that decide which records a topic accepts and keeps. All others describe the cluster that hosts it. */
const portable: ReadonlySet<string> = new Set([
  'cleanup.policy',
  'retention.ms',
  'retention.bytes',
  'delete.retention.ms',
  'min.compaction.lag.ms',
  'max.compaction.lag.ms',
  'max.message.bytes',
  'message.timestamp.type',
  'message.timestamp.before.max.ms',
  'message.timestamp.after.max.ms',
  'compression.type',
]);

/** Returns the effective configs of each topic, including the broker's defaults, or the error for that topic. */
export async function topicConfigs(
  client: KafkaClient,
  topics: readonly string[],
): Promise<Map<string, Map<string, string> | KafkaClientError>> {
  const found = new Map<string, Map<string, string> | KafkaClientError>();
  for (let at = 0; at < topics.length; at += TOPICS_PER_REQUEST) {
    const results = await describeTopicConfigs(client, topics.slice(at, at + TOPICS_PER_REQUEST));
    for (const { resourceName, errorCode, configs } of results)
      found.set(
        resourceName,
        errorCode === Errors.NONE
          ? new Map(configs.flatMap(({ name, value }) => (value === null ? [] : [[name, value]])))
          : brokerError(errorCode, failure(resourceName)),
      );
  }
  const omitted = (topic: string) => new KafkaClientError('malformed', `${failure(topic)}: the response omits it`);
  return new Map(topics.map((topic) => [topic, found.get(topic) ?? omitted(topic)]));
}

/** Sends one request. Defaults are no substitute for it: they would expire a topic that the source keeps or compacts. */
export async function describeTopicConfigs(
  client: KafkaClient,
  topics: readonly string[],
): Promise<ResponseOf<'describeConfigs'>['results']> {
  const resources = topics.map((resourceName) => ({
    resourceType: TOPIC_RESOURCE,
    resourceName,
    configurationKeys: null,
  }));
  try {
    return (await client.request('describeConfigs', { resources })).results;
  } catch (error) {
    if (!(error instanceof KafkaClientError) || error.kind !== 'unsupported') throw error;
    throw new KafkaClientError(
      'unsupported',
      `cannot read the retention and the cleanup policy of topics, without which a copy could lose records: ${error.message}`,
    );
  }
}

/** Whether a described value is the topic's own, and not a default of the broker. */
export function isSetOnTopic({ configSource }: { readonly configSource: number }): boolean {
  return configSource === DYNAMIC_TOPIC_CONFIG;
}

/** Keeps the configs that a copy of the topic in another cluster should have too. */
export function portableConfigs(configs: ReadonlyMap<string, string>): Map<string, string> {
  const kept = [...configs]
    .filter(([name]) => portable.has(name))
    .map(([name, value]) => [name, portableValue(name, value)] as const);
  // Only clusters with dead letters know this config, so its default is left out.
  const acceptsDeadLetters = configs.get(ACCEPTS_DEAD_LETTERS)?.toLowerCase() === 'true';
  return new Map(acceptsDeadLetters ? [...kept, [ACCEPTS_DEAD_LETTERS, 'true']] : kept);
}

/** Kafka takes any negative retention for no limit, and Moldau only -1. */
export function portableValue(name: string, value: string): string {
  return (name === 'retention.bytes' || name === 'retention.ms') && Number(value) < 0 ? '-1' : value;
}

function failure(topic: string): string {
  return `cannot read the configs of topic '${topic}'`;
}
