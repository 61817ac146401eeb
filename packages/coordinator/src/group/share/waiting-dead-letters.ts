import { Errors, type TopicId } from '@moldau/core';
import { shareGroupSettings } from '@moldau/metadata';
import { type HeartbeatError, heartbeatError } from '../consumer/check-heartbeat.ts';
import type { GroupDecision } from '../group-calls.ts';
import type { GroupPorts } from '../group-ports.ts';
import type { ShareGroup } from './share-group.ts';

/** Selects the partitions whose state is about to be deleted. */
export type Dropped = (partition: { readonly topicId: TopicId; readonly partition: number }) => boolean;

/**
 * Returns why the state must not be deleted: records in it wait for their dead letters (Q5). A client of Kafka's
 * protocol gives them up by removing the group's dead-letter topic.
 */
export function checkDeadLetters(
  group: ShareGroup,
  isDropped: Dropped,
  { image, configuration }: GroupPorts,
): HeartbeatError | undefined {
  const records = group.archivingRecords((key) => isDropped(key) && image.topics.has(key.topicId));
  const { deadLetterTopic } = shareGroupSettings(image, configuration, group.id);
  if (records === 0 || deadLetterTopic === '') return undefined;
  return heartbeatError(
    Errors.POLICY_VIOLATION,
    `Group '${group.id}' has failed records that wait for their dead letters in '${deadLetterTopic}' (${records} in all). Make that topic available, or discard them by deleting the group's config errors.deadletterqueue.topic.name.`,
  );
}

/** Adds a warning to a decision that deletes the state, if that drops dead letters. */
export function reportingDeadLetters(decision: GroupDecision, group: ShareGroup, isDropped: Dropped): GroupDecision {
  const records = group.archivingRecords(isDropped);
  if (records === 0) return decision;
  const message = 'failed records of a share group were discarded before their dead letters were written';
  const report = { type: 'report', level: 'warn', message, fields: { group: group.id, records } } as const;
  return { ...decision, whenCommitted: [...decision.whenCommitted, report] };
}
