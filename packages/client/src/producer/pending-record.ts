import { Buffer } from 'node:buffer'; // the global one is a getter
import type { Instant, MoldauError, Timestamp } from '@moldau/core';
import type { AnyProducerRecord, RecordMetadata } from '../record.ts';

/** Length, attributes, deltas and lengths of key, value and headers; a few bytes more or less do not matter. */
const RECORD_OVERHEAD_BYTES = 10;
const HEADER_OVERHEAD_BYTES = 3;

/** Records taken before a call of `flush`, or between two of them. */
export interface Generation {
  open: number;
}

/** Hears once what became of a record. One may serve many: `token` is what it was given with this one. */
export type Listener<Token = unknown> = (
  error: MoldauError | undefined,
  at: RecordMetadata | undefined,
  token: Token,
) => void;

/** A record that was taken and is in no batch yet. */
export interface PendingRecord {
  readonly record: AnyProducerRecord;
  readonly listener: Listener | undefined;
  readonly token: unknown;
  readonly timestamp: Timestamp;
  readonly bytes: number;
  readonly takenAt: Instant;
  readonly generation: Generation;
}

/** About what a record takes in a batch; NaN when it cannot be sent, as code without types may have it. */
export function sizeOf({ topic, key, value, headers }: AnyProducerRecord): number {
  if (typeof topic !== 'string' || value === undefined) return Number.NaN;
  const bytes = RECORD_OVERHEAD_BYTES + lengthOf(key) + lengthOf(value);
  return headers === undefined ? bytes : bytes + sizeOfHeaders(headers);
}

function sizeOfHeaders(headers: NonNullable<AnyProducerRecord['headers']>): number {
  if (!Array.isArray(headers) || !headers.every(Array.isArray)) return Number.NaN;
  let bytes = 0;
  for (const [name, content] of headers)
    bytes += HEADER_OVERHEAD_BYTES + (typeof name === 'string' ? name.length : Number.NaN) + lengthOf(content);
  return bytes;
}

/** NaN for content that is neither text nor bytes. */
export function lengthOf(content: AnyProducerRecord['key']): number {
  if (typeof content === 'string') return Buffer.byteLength(content);
  if (content === null || content === undefined) return 0;
  const isBytes = ArrayBuffer.isView(content) && content.BYTES_PER_ELEMENT === 1; // a test runner has classes of its own
  return isBytes ? content.length : Number.NaN;
}
