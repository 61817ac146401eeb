import type { ClusterImage, PartitionRegistration } from '@moldau/metadata';

const NAMES_MAX = 5;

export function partitionName(image: ClusterImage, { topicId, partition }: PartitionRegistration): string {
  return `${image.topics.get(topicId)!.name}-${partition}`;
}

/** Names the first few partitions, and counts the others. */
export function partitionList(image: ClusterImage, partitions: readonly PartitionRegistration[]): string {
  const names = partitions.slice(0, NAMES_MAX).map((partition) => partitionName(image, partition));
  const more = partitions.length - names.length;
  return more === 0 ? names.join(', ') : `${names.join(', ')} and ${more} more`;
}

/** Returns `node 4` or `nodes 4, 5`. */
export function nodeList(ids: Iterable<number>): string {
  const sorted = [...new Set(ids)].sort((a, b) => a - b);
  return `${sorted.length === 1 ? 'node' : 'nodes'} ${sorted.join(', ')}`;
}
