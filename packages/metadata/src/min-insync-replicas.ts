import type { ClusterImage } from './cluster-image.ts';
import { ResourceType } from './configuration-image.ts';
import type { PartitionRegistration } from './partition-registration.ts';

const NAME = 'min.insync.replicas';

/**
 * The ISR size that a partition needs for its high watermark to advance: the topic's setting or the cluster default,
 * capped at the replication factor. It never comes from a node's static config, because leader and controller must
 * agree on it. Otherwise an eligible leader replica might lack acknowledged records (P9, KIP-966).
 *
 * Replicas that a reassignment is adding do not count, because they may still be catching up.
 */
export function effectiveMinInsyncReplicas(
  image: ClusterImage,
  topicName: string,
  { replicas, adding }: Pick<PartitionRegistration, 'replicas' | 'adding'>,
): number {
  const own = image.configs.of(ResourceType.TOPIC, topicName).get(NAME);
  const value = own ?? image.configs.of(ResourceType.BROKER, '').get(NAME) ?? '1';
  return Math.max(1, Math.min(Number(value), replicas.length - adding.length));
}
