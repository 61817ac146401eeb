import { Errors } from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import type { AnyBroker } from '../cluster/any-broker.ts';
import { callBroker } from '../cluster/call-broker.ts';

type TopicResult = messages.client.TopicResult;

/**
 * For a creation whose first attempt broke off: a topic that exists by now was made by it, so the answer is what that would
 * have said, and comes like that when every partition has a leader.
 */
export async function recallTopics(
  brokers: AnyBroker,
  results: readonly TopicResult[],
  options: { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined },
): Promise<TopicResult[]> {
  const topics = results.filter(({ error }) => error === Errors.TOPIC_ALREADY_EXISTS).map(({ name }) => name);
  if (topics.length === 0) return [...results];
  const request = { topics, topicIds: [], allTopics: false, createMissing: false, internal: false };
  const again = (response: messages.client.MetadataResponse) =>
    response.topics.some(
      ({ error, partitions }) => error !== Errors.NONE || partitions.some(({ leader }) => leader < 0),
    );
  const { response } = await callBroker(brokers, methods.Admin.Metadata, request, { ...options, again });
  const found = new Map(response.topics.map((topic) => [topic.name, topic]));
  return results.map((result) => {
    const topic = found.get(result.name);
    if (topic === undefined) return result;
    const { id, error, partitions } = topic;
    const replicationFactor = partitions[0]?.replicas.length ?? -1;
    return { ...result, message: '', id, error, partitions: partitions.length, replicationFactor };
  });
}
