import type { TopicPartition } from '@moldau/core';
import type { KafkaClient } from './kafka-client.ts';

/** Groups partitions by the address of their leader. Those without a known leader have the key undefined. */
export function byLeader<Item extends TopicPartition>(
  client: KafkaClient,
  items: Iterable<Item>,
): Map<string | undefined, Item[]> {
  return Map.groupBy(items, ({ topic, partition }) => client.leaderOf(topic, partition)?.address);
}
