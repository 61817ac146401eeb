import { Errors } from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import type { AnyBroker } from '../cluster/any-broker.ts';
import { callBroker } from '../cluster/call-broker.ts';

type TopicResult = messages.client.TopicResult;

/**
 * Repairs the results of a CreateTopics request that was retried after an attempt with an unknown outcome. A topic with
 * TOPIC_ALREADY_EXISTS is assumed to come from that attempt, so it gets a successful result once every partition has a leader.
 */
export async function describeCreatedTopics(
  brokers: AnyBroker,
  results: readonly TopicResult[],
  options: { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined },
): Promise<TopicResult[]> {
  const topics = results.filter(({ error }) => error === Errors.TOPIC_ALREADY_EXISTS).map(({ name }) => name);
  if (topics.length === 0) return [...results];
  const request = { topics, topicIds: [], allTopics: false, createMissing: false, internal: false };
  const isRetriable = (response: messages.client.MetadataResponse) =>
    response.topics.some(
      ({ error, partitions }) => error !== Errors.NONE || partitions.some(({ leader }) => leader < 0),
    );
  const { response } = await callBroker(brokers, methods.Admin.Metadata, request, { ...options, again: isRetriable });
  const found = new Map(response.topics.map((topic) => [topic.name, topic]));
  return results.map((result) => {
    const topic = found.get(result.name);
    if (topic === undefined) return result;
    const { id, error, partitions } = topic;
    const replicationFactor = partitions[0]?.replicas.length ?? -1;
    return { ...result, message: '', id, error, partitions: partitions.length, replicationFactor };
  });
}
