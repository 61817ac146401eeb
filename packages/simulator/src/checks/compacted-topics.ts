import { CHECKPOINT_TOPIC } from '@moldau/copy';
import { SCHEMAS_TOPIC } from '@moldau/core';
import { isInternalTopic } from '@moldau/metadata';
import { COMPACTED_TOPIC } from '../client/compacted-topic.ts';
import { POSITIONS_TOPIC } from '../client/connectors/connector-names.ts';
import { OVERWRITTEN_TOPIC } from '../client/overwritten-topic.ts';
import { CHANGELOGS } from '../client/processing/shop-topology.ts';
import { SOURCE_TOPICS } from '../source/source-topics.ts';

/** Whether the topic is compacted. Replicas compact independently, so their logs cannot be compared byte for byte. */
export function isCompacted(topic: string): boolean {
  return (
    topic === COMPACTED_TOPIC ||
    topic === OVERWRITTEN_TOPIC ||
    topic === SOURCE_TOPICS.compacted ||
    topic === CHECKPOINT_TOPIC ||
    topic === SCHEMAS_TOPIC ||
    topic === POSITIONS_TOPIC ||
    CHANGELOGS.includes(topic) ||
    isInternalTopic(topic)
  );
}
