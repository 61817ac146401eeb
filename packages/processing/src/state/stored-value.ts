// A record's value inside an entry. It keeps the headers, because a codec may need them.
import type { AnyProducerRecord, ConsumerRecord } from '@moldau/client';
import { type Binary, toBinary, toBuffer } from './binary.ts';

type StoredHeader = readonly [name: Binary, value: Binary | null];

/** Returns the headers as JSON, if there are any, and then a line feed and the value, unless that is null. */
export function storeValue({ value, headers = [] }: Pick<AnyProducerRecord, 'value' | 'headers'>): Binary {
  const stored = headers.map(
    ([name, bytes]): StoredHeader => [toBinary(name), bytes === null ? null : toBinary(bytes)],
  );
  return `${stored.length > 0 ? JSON.stringify(stored) : ''}${value === null ? '' : `\n${toBinary(value)}`}` as Binary;
}

export function loadValue(topic: string, stored: Binary): ConsumerRecord {
  const end = stored.indexOf('\n');
  const json = end < 0 ? stored : stored.slice(0, end);
  const headers: StoredHeader[] = json === '' ? [] : JSON.parse(json);
  return storedRecord(
    topic,
    null,
    end < 0 ? null : toBuffer(stored.slice(end + 1) as Binary),
    headers.map(([name, bytes]) => [String(toBuffer(name)), bytes === null ? null : toBuffer(bytes)]),
  );
}

/** Presents stored bytes to a codec. The record has no position. */
export function storedRecord(
  topic: string,
  key: Buffer | null,
  value: Buffer | null,
  headers: ConsumerRecord['headers'] = [],
): ConsumerRecord {
  return { topic, partition: -1, offset: -1, timestamp: -1, leaderEpoch: -1, key, value, headers } as ConsumerRecord;
}
