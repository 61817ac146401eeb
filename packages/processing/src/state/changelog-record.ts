// An entry as a record of its changelog. Key and value are the codecs' own bytes, so that `openTable` can read them.
import type { AnyProducerRecord, ConsumerRecord, TopicPartition } from '@moldau/client';
import { type Binary, toBinary, toContent } from './binary.ts';
import type { Entry } from './state-file.ts';

const TIMER = 'moldau.timer';
/** The most that a changelog record needs besides its key and value. */
export const ENTRY_OVERHEAD_BYTES = 48;

export function changelogRecord(
  { topic, partition }: TopicPartition,
  key: Binary,
  entry: Entry | null,
): AnyProducerRecord {
  const record = { topic, partition, key: toContent(key), value: entry && toContent(entry.value) };
  return entry?.timerAt === undefined ? record : { ...record, headers: [[TIMER, String(entry.timerAt)]] };
}

export function entryOf({ value, headers }: ConsumerRecord): Entry | null {
  if (value === null) return null;
  const timer = headers.find(([name]) => name === TIMER)?.[1];
  return { value: toBinary(value), timerAt: timer ? Number(timer.toString()) : undefined };
}
