import { isInternalTopic } from '@moldau/metadata';
import { COMPACTED_TOPIC } from '../client/compacted-topic.ts';

/** Whether the topic is compacted. The replicas of all other topics are equal byte for byte. */
export function isCompacted(topic: string): boolean {
  return topic === COMPACTED_TOPIC || isInternalTopic(topic);
}
