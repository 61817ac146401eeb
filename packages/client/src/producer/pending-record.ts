import { Buffer } from 'node:buffer'; // The global `Buffer` is a getter, which is slower.
import type { Instant, MoldauError, Timestamp } from '@moldau/core';
import type { AnyProducerRecord, RecordMetadata } from '../record.ts';

/** The estimated bytes that a record needs in a batch besides its key, value and headers. */
const RECORD_OVERHEAD_BYTES = 10;
const HEADER_OVERHEAD_BYTES = 3;

/** The records accepted between two calls of `flush`. `open` counts those that are neither acknowledged nor failed. */
export interface FlushGroup {
  open: number;
}

/** Called once with a record's outcome. One listener may serve many records, which it distinguishes by `token`. */
export type Listener<Token = unknown> = (
  error: MoldauError | undefined,
  at: RecordMetadata | undefined,
  token: Token,
) => void;

/** A record that the producer has accepted, and that is in no batch yet. */
export interface PendingRecord {
  readonly record: AnyProducerRecord;
  readonly listener: Listener | undefined;
  readonly token: unknown;
  readonly timestamp: Timestamp;
  readonly bytes: number;
  readonly acceptedAt: Instant;
  readonly flushGroup: FlushGroup;
}

/** Estimates the record's size in a batch. The result is NaN if a field has the wrong type. */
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

/** Returns the size in bytes, or NaN for content that is neither text nor readable bytes. */
export function lengthOf(content: AnyProducerRecord['key']): number {
  if (typeof content === 'string') return Buffer.byteLength(content);
  if (content === null || content === undefined) return 0;
  // `instanceof Uint8Array` would fail for an array from another realm, as under jest.
  const isBytes = ArrayBuffer.isView(content) && content.BYTES_PER_ELEMENT === 1;
  return isBytes && (content.length > 0 || !isDetached(content)) ? content.length : Number.NaN;
}

/** Whether these are bytes whose memory was transferred, which makes them look empty. */
export function isDetached(content: unknown): boolean {
  return ArrayBuffer.isView(content) && (content.buffer as ArrayBuffer).detached;
}
