import { invalidCall, MoldauError, mistakenTime, type Timestamp } from '@moldau/core';
import type { AnyProducerRecord } from '../record.ts';
import { describeRecord, RECORD_FIELDS } from './misspelled-fields.ts';
import { isDetached, lengthOf } from './pending-record.ts';

/** The timestamp of a record that has none. It is valid, because an application may forward a consumed record. */
const NO_TIMESTAMP = -1;
const CONTENT = 'pass a string, a Buffer, a Uint8Array or null';
const PAIRS = 'pass an array of [name, value] pairs, or a plain object';

type WrongField = readonly [problem: string, hint: string];

/**
 * Returns the error for a malformed record, as untyped code can pass, or undefined for a valid one. `bytes` is NaN if a
 * field has the wrong type. `timestamp` is the record's own or the current time.
 */
export function validateRecord(
  record: AnyProducerRecord,
  bytes: number,
  timestamp: Timestamp,
  now: Timestamp,
): MoldauError | undefined {
  const isValid = Number.isFinite(bytes + timestamp);
  if (isValid && record.timestamp === undefined) return undefined;
  if (!isValid) {
    const [problem, hint] = wrongField(record);
    return invalidCall(`${describeRecord(record.topic)}: ${problem}`, { hint });
  }
  const hint =
    timestamp < NO_TIMESTAMP
      ? 'use milliseconds since 1970; an earlier time is not allowed'
      : mistakenTime(timestamp, now);
  return hint === undefined
    ? undefined
    : new MoldauError('INVALID_TIMESTAMP', `a record for ${record.topic}`, { hint });
}

function wrongField(record: AnyProducerRecord): WrongField {
  const { topic, key, value, headers, timestamp } = record;
  if (typeof topic !== 'string')
    return [`topic is ${typeName(topic)}`, "write send({ topic: 'web', value: 'v' }), or sendMany for an array"];
  if (value === undefined) return ['value is undefined', missingValueHint(record)];
  return (
    wrongContent('key', key, 'key') ??
    wrongContent('value', value, 'value') ??
    wrongHeaders(headers) ?? [`timestamp is ${typeName(timestamp)}`, 'pass a number of milliseconds since 1970']
  );
}

/** The hint for a record without `value`. It names any unknown field, such as `messages` in the style of KafkaJS. */
function missingValueHint(record: AnyProducerRecord): string {
  const unknown = Object.keys(record).find((name) => !RECORD_FIELDS.includes(name));
  const instead = unknown === undefined ? '' : ` but "${unknown}"`;
  return `it has no "value"${instead}; send({ topic: 'web', key: 'k', value: 'v' }) sends one record, and value: null sends a tombstone`;
}

function wrongContent(field: string, content: AnyProducerRecord['key'], variable: string): WrongField | undefined {
  if (!Number.isNaN(lengthOf(content))) return undefined;
  if (isDetached(content))
    return [`${field} is detached`, 'send it before you transfer its memory, or transfer a copy'];
  const type = typeName(content);
  const problem = `${field} is ${type}`;
  if (type === 'an object' || type === 'an array') return [problem, `${CONTENT}, such as JSON.stringify(${variable})`];
  return [problem, /^a (number|bigint|boolean)$/.test(type) ? `${CONTENT}, such as String(${variable})` : CONTENT];
}

function wrongHeaders(headers: AnyProducerRecord['headers']): WrongField | undefined {
  if (headers === undefined) return undefined;
  if (!Array.isArray(headers)) return [`headers is ${typeName(headers)}`, PAIRS];
  for (const [index, header] of headers.entries()) {
    if (!Array.isArray(header)) return [`headers[${index}] is ${typeName(header)}`, PAIRS];
    const [name, content] = header;
    if (typeof name !== 'string') return [`the name of headers[${index}] is ${typeName(name)}`, 'pass a string'];
    const wrong = wrongContent(`the value of header '${name}'`, content, 'value');
    if (wrong !== undefined) return wrong;
  }
  return undefined;
}

/** Describes the type for an error message, such as "an object". It omits the value, which may be long or secret. */
export function typeName(given: unknown): string {
  if (given === null || given === undefined || (typeof given === 'number' && !Number.isFinite(given)))
    return String(given);
  const tag = typeof given === 'object' ? Object.prototype.toString.call(given).slice(8, -1) : typeof given;
  const name = tag === 'Object' || tag === 'Array' ? tag.toLowerCase() : tag;
  return `${/^[aeio]/i.test(name) ? 'an' : 'a'} ${name}`;
}
