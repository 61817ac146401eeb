import { Errors } from '@moldau/core';
import type { KafkaClient } from './kafka-client.ts';
import { brokerError, KafkaClientError } from './kafka-client-error.ts';

const TOPIC_RESOURCE = 2;
const TOPICS_PER_REQUEST = 500;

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
    const resources = topics
      .slice(at, at + TOPICS_PER_REQUEST)
      .map((resourceName) => ({ resourceType: TOPIC_RESOURCE, resourceName, configurationKeys: null }));
    const { results } = await client.request('describeConfigs', { resources });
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

/** Keeps the configs that a copy of the topic in another cluster should have too. */
export function portableConfigs(configs: ReadonlyMap<string, string>): Map<string, string> {
  return new Map([...configs].filter(([name]) => portable.has(name)));
}

function failure(topic: string): string {
  return `cannot read the configs of topic '${topic}'`;
}
