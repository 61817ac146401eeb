import { NO_LEADER } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import { type ClusterImage, changeToRecord, ResourceType } from '@moldau/metadata';

export const MIN_ISR = 'min.insync.replicas';

/**
 * What new values of min.insync.replicas do to the partitions they hold for. They are given by topic, and under '' for the
 * cluster; null: it is set there no more.
 *
 * Below a lower one eligible replicas lose their seat (KIP-966): they were complete as long as the HighWatermark stood
 * still below the former minimum, and now it may move without them. A partition without a leader keeps them; nothing moves
 * there. And every partition epoch rises, so that a leader which has not yet heard of the new minimum can change its ISR
 * only after it has: else it might, alone, go on acknowledging while this controller thinks that nothing moves.
 */
export function minIsrChange(image: ClusterImage, values: ReadonlyMap<string, string | null>): MetadataRecord[] {
  const formerDefault = image.configs.of(ResourceType.BROKER, '').get(MIN_ISR) ?? '1';
  const newDefault = values.get('') ?? formerDefault;
  const topics = values.has('')
    ? [...image.topics.values()]
    : [...values.keys()].map((name) => image.topicNamed(name)!);
  return topics.flatMap(({ name, partitions }) => {
    const formerOwn = image.configs.of(ResourceType.TOPIC, name).get(MIN_ISR);
    const newOwn = values.has(name) ? values.get(name) : formerOwn;
    const change = Number(newOwn ?? newDefault) - Number(formerOwn ?? formerDefault);
    if (change === 0) return [];
    return partitions.map((partition) => {
      const losesSeats = change < 0 && partition.leader !== NO_LEADER;
      return changeToRecord(partition, losesSeats ? { elr: [], lastKnownElr: [], inDoubt: [] } : {});
    });
  });
}
