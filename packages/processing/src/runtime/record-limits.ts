import { type AnyProducerRecord, MoldauError } from '@moldau/client';
import { validateRecord } from '@moldau/client/internal';
import type { Timestamp } from '@moldau/core';
import type { Environment, TopicLimits } from '../task/environment.ts';

/** The broker checks a timestamp later than the task, and by another clock. */
const TIMESTAMP_MARGIN_MS = 10_000;

type Sender = Pick<Environment, 'ports' | 'recordBytes'>;

/** Returns the error with which the producer or the topic would reject a record of this size. */
export function rejectionOf(
  sender: Sender,
  record: AnyProducerRecord,
  bytes: number,
  limits: TopicLimits,
): MoldauError | undefined {
  const now = sender.ports.clock.wall();
  const { topic, key = null, timestamp = now } = record;
  const invalid = validateRecord(record, bytes, timestamp as Timestamp, now) ?? sizeError(sender, topic, bytes, limits);
  if (invalid !== undefined) return invalid;
  if (key === null && limits.needsKey)
    return new MoldauError('INVALID_RECORD', `${topic} is compacted, so a record needs a key`, { isLocal: true });
  const side = timestamp < now ? 'before' : 'after';
  if (Math.abs(now - timestamp) <= (limits.timestampMs?.[side] ?? Number.POSITIVE_INFINITY)) return undefined;
  const what = `the event time ${timestamp} is beyond message.timestamp.${side}.max.ms of ${topic}`;
  return new MoldauError('INVALID_TIMESTAMP', what, { isLocal: true });
}

export function sizeError(sender: Sender, topic: string, bytes: number, limits: TopicLimits): MoldauError | undefined {
  if (bytes <= limits.recordBytes && bytes <= sender.recordBytes) return undefined;
  const limit = bytes > limits.recordBytes ? `max.message.bytes of ${topic}` : 'producer.maxRequestSize';
  return new MoldauError('MESSAGE_TOO_LARGE', `a record of ${bytes} bytes does not fit into ${limit}`, {
    isLocal: true,
  });
}

/** The limits to apply after a broker has rejected a timestamp that seemed valid. */
export function withTimestampMargin<Limits extends TopicLimits>(limits: Limits): Limits {
  if (limits.timestampMs === undefined) return limits;
  const { before, after } = limits.timestampMs;
  const narrowed = (ms: number) => Math.max(ms - TIMESTAMP_MARGIN_MS, ms / 2);
  return { ...limits, timestampMs: { before: narrowed(before), after: narrowed(after) } };
}
