import { NO_LEADER } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import { type ClusterImage, changeToRecord, ResourceType } from '@moldau/metadata';

export const MIN_ISR = 'min.insync.replicas';

/**
 * Returns the partition changes that follow from new values of `min.insync.replicas`. `values` is keyed by topic, with
 * '' for the cluster default. Null removes the override.
 *
 * Lowering the minimum clears the ELR (KIP-966). Its members have all committed records only as long as the high
 * watermark stands still, and with a lower minimum it may advance without them. A partition without a leader keeps its
 * ELR, because its high watermark cannot move.
 *
 * Every affected partition epoch is bumped, so that a leader must learn the new minimum before it can change its ISR.
 * Otherwise it might acknowledge records alone while the controller assumes that the high watermark is stalled.
 */
export function minIsrChange(image: ClusterImage, values: ReadonlyMap<string, string | null>): MetadataRecord[] {
  const oldDefault = image.configs.of(ResourceType.BROKER, '').get(MIN_ISR) ?? '1';
  const newDefault = values.get('') ?? oldDefault;
  const topics = values.has('')
    ? [...image.topics.values()]
    : [...values.keys()].map((name) => image.topicNamed(name)!);
  return topics.flatMap(({ name, partitions }) => {
    const oldOverride = image.configs.of(ResourceType.TOPIC, name).get(MIN_ISR);
    const newOverride = values.has(name) ? values.get(name) : oldOverride;
    const change = Number(newOverride ?? newDefault) - Number(oldOverride ?? oldDefault);
    if (change === 0) return [];
    return partitions.map((partition) => {
      const clearsElr = change < 0 && partition.leader !== NO_LEADER;
      return changeToRecord(partition, clearsElr ? { elr: [], lastKnownElr: [], inDoubt: [] } : {});
    });
  });
}
