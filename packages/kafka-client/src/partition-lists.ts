import type { KafkaClient } from './kafka-client.ts';

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Groups partitions as requests list them. */
export function byTopic<Item extends TopicPartition>(items: Iterable<Item>): [topic: string, items: Item[]][] {
  return [...Map.groupBy(items, ({ topic }) => topic)];
}

/** Groups partitions by the address of their leader. Those without a known leader have the key undefined. */
export function byLeader<Item extends TopicPartition>(
  client: KafkaClient,
  items: Iterable<Item>,
): Map<string | undefined, Item[]> {
  return Map.groupBy(items, ({ topic, partition }) => client.leaderOf(topic, partition)?.address);
}
