import { isUtf8 } from 'node:buffer';
import type { ConsumerRecord, ProducerRecord } from '@moldau/client';
import { mistakenTime } from '@moldau/core';
import type { JsonBytes, RecordLine } from '../shapes/index.ts';
import { timeOf } from '../text/time.ts';
import { fromKcat, isKcatRecord } from './kcat-record.ts';

/** Formats a line of `consume --format json`, which `produce --format json` can read back. */
export function formatJsonRecord(record: ConsumerRecord): string {
  return JSON.stringify(recordLine(record));
}

export function recordLine(record: ConsumerRecord): RecordLine {
  const { topic, partition, offset, timestamp, key, value, headers, leaderEpoch } = record;
  return {
    topic,
    partition,
    offset,
    timestamp,
    key: toJson(key),
    value: toJson(value),
    headers: headers.map(([name, value]) => [name, toJson(value)]),
    leaderEpoch,
  };
}

/** The fields that `consume` writes. `topic`, `offset` and `leaderEpoch` are accepted but ignored when producing. */
const FIELDS = new Set(['topic', 'partition', 'offset', 'timestamp', 'key', 'value', 'headers', 'leaderEpoch']);

/** Whether a line contains only JSON white space. */
export function isBlank(line: Buffer): boolean {
  return line.every((byte) => byte === 0x20 || byte === 0x09 || byte === 0x0d);
}

/**
 * Parses a record line. Throws an Error for any other JSON, which must not silently become a record without a value.
 */
export function parseJsonRecord(line: string, now: number): Omit<ProducerRecord, 'topic'> {
  const json: unknown = parseJson(line);
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    throw new Error('the record is not a JSON object');
  const fields = isKcatRecord(json) ? fromKcat(json) : json;
  const { key, value, headers = [], timestamp, partition } = fields as Record<string, unknown>;
  const unknown = Object.keys(fields).find((name) => !FIELDS.has(name));
  const hint = 'a record is {"key":"k","value":"v"}; to send the lines themselves leave out --format json';
  if (unknown !== undefined) throw new Error(`unknown field "${unknown}"; ${hint}`);
  if (value === undefined) throw new Error(`the field "value" is missing (it may be null); ${hint}`);
  if (!Array.isArray(headers)) throw new Error('headers: write them as [["name","value"]]');
  return {
    key: fromJson('key', key ?? null),
    value: fromJson('value', value),
    headers: headers.map((header: unknown) => {
      if (!Array.isArray(header) || typeof header[0] !== 'string')
        throw new Error('headers: write them as [["name","value"]]');
      return [header[0], fromJson('header', header[1] ?? null)] as const;
    }),
    ...(timestamp !== undefined && { timestamp: timestampOf(timestamp, now) }),
    ...(partition !== undefined && { partition: integer('partition', partition) }),
  };
}

/** Encodes bytes losslessly: as text if they are UTF-8, otherwise as base64. */
function toJson(bytes: Buffer | null): JsonBytes {
  if (bytes === null) return null;
  return isUtf8(bytes) ? bytes.toString('utf8') : { base64: bytes.toString('base64') };
}

export function fromJson(field: string, json: unknown): string | Buffer | null {
  if (typeof json === 'string' && !json.isWellFormed())
    throw new Error(`${field}: contains an unpaired surrogate, which UTF-8 cannot encode`);
  if (json === null || typeof json === 'string') return json;
  const { base64 } = json as { readonly base64?: unknown };
  if (typeof base64 === 'string') {
    const bytes = Buffer.from(base64, 'base64'); // skips invalid characters
    if (bytes.toString('base64').replace(/=+$/, '') === base64.replace(/=+$/, '')) return bytes;
    throw new Error(`${field}: not base64, although the record gives it as {"base64":"…"}`);
  }
  throw new Error(`the record's ${field} is neither text, {"base64":"…"} nor null`);
}

/** Parses milliseconds or a date. The error omits the number, so that the CLI can group lines with the same message. */
function timestampOf(json: unknown, now: number): number {
  if (typeof json === 'string' && /^\d/.test(json)) return timeOfText(json, now);
  const time = integer('timestamp', json);
  if (mistakenTime(time, now) !== undefined) throw new Error('timestamp: not in ms; it seems to be in another unit');
  return time;
}

function timeOfText(text: string, now: number): number {
  try {
    return timeOf(text, now);
  } catch (error) {
    throw new Error(`timestamp: ${(error as Error).message}`);
  }
}

function integer(field: string, value: unknown): number {
  if (Number.isSafeInteger(value)) return value as number;
  throw new Error(`the record's ${field} is not a whole number`);
}

function parseJson(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    throw new Error('the record is not JSON');
  }
}
