import { getOrCreate } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { FetchTarget, PartitionFetchResult } from '@moldau/replication';
import type { RequestedTopic } from '../requested-topic.ts';

type Topics = RequestOf<'fetch'>['topics'];
type TopicResponse = ResponseInputOf<'fetch'>['responses'][number];
type PartitionResponse = TopicResponse['partitions'][number];

/** One partition of a Fetch request. */
export interface RequestedPartition {
  readonly topic: RequestedTopic;
  readonly params: Topics[number]['partitions'][number];
  /** What the handler has derived from `params`. A session keeps it for as long as they stay the same. */
  target?: FetchTarget | undefined;
  /** The result without records that the session has last seen. The same result again needs no response. */
  readonly idleResult?: PartitionFetchResult | undefined;
}

export interface FetchedPartition {
  readonly topic: RequestedTopic;
  readonly response: PartitionResponse;
  /** The result behind the response, if the next read may return it again. */
  readonly idleResult?: PartitionFetchResult | undefined;
}

/**
 * Flattens the partitions of a Fetch request. As in Kafka, a duplicate keeps its first position and its last values.
 */
export function requestedPartitions(topics: Topics): RequestedPartition[] {
  const partitions: RequestedPartition[] = [];
  const indexes = new Map<string, Map<number, number>>();
  for (const { topic: name, topicId, partitions: named } of topics) {
    const topic = { name, topicId };
    const key = topicKey(topic);
    const indexesInTopic = getOrCreate(indexes, key, () => new Map());
    for (const params of named) {
      const index = indexesInTopic.get(params.partition);
      if (index === undefined)
        indexesInTopic.set(params.partition, partitions.push({ topic, params, target: undefined }) - 1);
      else partitions[index] = { topic, params, target: undefined };
    }
  }
  return partitions;
}

/** Returns a map key for a topic. All topics in the map must be given in the same way, by id or by name. */
export function topicKey({ name, topicId }: RequestedTopic): string {
  return name === '' ? topicId : name;
}

/** Groups consecutive partitions by topic, keeping their order. */
export function topicResponses(fetched: readonly FetchedPartition[]): TopicResponse[] {
  const topics: TopicResponse[] = [];
  let key: string | undefined;
  let partitions: PartitionResponse[] = [];
  for (const { topic, response } of fetched) {
    if (topicKey(topic) !== key) {
      key = topicKey(topic);
      partitions = [];
      topics.push({ topic: topic.name, topicId: topic.topicId, partitions });
    }
    partitions.push(response);
  }
  return topics;
}
