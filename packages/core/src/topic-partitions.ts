import { type TopicId, uuidToBytes } from './ids.ts';

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Kafka's name for a partition, such as `orders-3`. Maps use it as their key. */
export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Groups items as requests list them. Topics and items keep the order in which they first occur. */
export function byTopic<Item extends { readonly topic: string }>(items: Iterable<Item>): [string, Item[]][] {
  return [...Map.groupBy(items, ({ topic }) => topic)];
}

/** Lists partitions as the messages between nodes do. */
export function partitionsByTopicId(
  replicas: Iterable<{ readonly topicId: TopicId; readonly partition: number }>,
): { topicId: Buffer; partitions: number[] }[] {
  return Array.from(
    Map.groupBy(replicas, ({ topicId }) => topicId),
    ([topicId, its]) => ({ topicId: uuidToBytes(topicId), partitions: its.map(({ partition }) => partition) }),
  );
}
