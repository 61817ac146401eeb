import type { Timestamp } from '@moldau/core';
import type { DecodedRecord, RecordToEncode } from '@moldau/records';

const HEADER_PREFIX = '__dlq.errors.';

/** A record that has failed for good. */
export interface FailedRecord {
  readonly groupId: string;
  readonly topicName: string;
  readonly partition: number;
  readonly offset: number;
  readonly deliveryCount: number;
  /** Undefined after a change of leader. */
  readonly reason: string | undefined;
}

/**
 * Builds a dead letter with Kafka's headers (KIP-1191). `content` is the record to copy, or the reason why it cannot be
 * copied, or undefined if the group copies none.
 */
export function deadLetter(
  { groupId, topicName, partition, offset, deliveryCount, reason }: FailedRecord,
  content: DecodedRecord | string | undefined,
  timestamp: Timestamp,
): RecordToEncode {
  const cause = reason ?? 'The record was rejected, or has reached the delivery limit of its group.';
  const fields = {
    topic: topicName,
    partition,
    offset,
    group: groupId,
    'delivery.count': deliveryCount,
    message: typeof content === 'string' ? `${cause} (The record is not included, because ${content}.)` : cause,
  };
  const own = Object.entries(fields).map(
    ([name, value]) => [HEADER_PREFIX + name, Buffer.from(String(value))] as const,
  );
  if (typeof content !== 'object') return { timestamp, key: null, value: null, headers: own };
  const copied = content.headers.filter(([name]) => !name.startsWith(HEADER_PREFIX));
  return { timestamp, key: content.key, value: content.value, headers: [...copied, ...own] };
}
