import { byTopic, type TopicPartition } from '@moldau/core';

/** A cell such as `orders:0,1 payments:2`. */
export function formatPartitions(partitions: readonly TopicPartition[]): string {
  return byTopic(partitions)
    .map(([topic, its]) => `${topic}:${its.map(({ partition }) => partition).join(',')}`)
    .join(' ');
}
