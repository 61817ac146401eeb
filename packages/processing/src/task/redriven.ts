import type { ConsumerRecord, Timestamp } from '@moldau/client';
import { isInFuture, mistakenTime, originOf, timesRedriven } from '@moldau/core';

/**
 * Returns the timestamp that a redriven record had before its first failure, and that of any other record. A redrive gives
 * it a new one, so that retention does not delete it. An invalid one is not restored, because it has caused the failure.
 */
export function originalTimestamp(record: ConsumerRecord, now: number): Timestamp {
  if (record.headers.length === 0 || timesRedriven(record) === 0 || originOf(record) !== record.topic)
    return record.timestamp;
  const time = Number.parseInt(String(record.headers.findLast(([name]) => name === 'x-original-timestamp')?.[1]), 10);
  return time >= 0 && !isInFuture(time, now) && mistakenTime(time, now) === undefined
    ? (time as Timestamp)
    : record.timestamp;
}
