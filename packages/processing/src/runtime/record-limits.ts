import { type AnyProducerRecord, type ClientPorts, MoldauError } from '@moldau/client';
import { validateRecord } from '@moldau/client/internal';
import type { Timestamp } from '@moldau/core';

/** The broker checks a timestamp later than the task, and by another clock. */
const TIMESTAMP_MARGIN_MS = 10_000;

/** What a topic requires of a record. */
export interface TopicLimits {
  /** Whether the broker sets the timestamps. */
  readonly isAppendTime?: boolean;
  /** The most that `sizeOf` may return. */
  readonly recordBytes: number;
  readonly needsKey: boolean;
  /** How far a timestamp may be before and after the clock. */
  readonly timestampMs?: { readonly before: number; readonly after: number } | undefined;
}

interface Sender {
  readonly ports: ClientPorts;
  /** The size of the largest record that the producer sends. */
  readonly recordBytes: number;
}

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
