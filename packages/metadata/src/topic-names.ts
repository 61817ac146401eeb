import { SCHEMAS_TOPIC } from '@moldau/core';

export { topicNameError } from '@moldau/core';

const internal = new Set(['__consumer_offsets', '__transaction_state', '__share_group_state']);

/**
 * Names that differ only in `.` and `_` collide in metric names, so only one of them may exist. The registry's topic is
 * exempt, because a client could otherwise keep the registry from creating it.
 */
export function metricName(topicName: string): string {
  return topicName === SCHEMAS_TOPIC ? `/${topicName}` : topicName.replaceAll('.', '_');
}

/** Whether only the brokers themselves write to this topic. */
export function isInternalTopic(name: string): boolean {
  return internal.has(name);
}
