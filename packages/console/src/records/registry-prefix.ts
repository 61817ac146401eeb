import { isUtf8 } from 'node:buffer';
import type { ConsumerRecord } from '@moldau/client';
import { schemaIdHeader } from '@moldau/operations';

/** The schema registry prefix: a zero byte and the four-byte schema id. */
export const FRAME_BYTES = 5;

export function isFramed(value: Buffer): boolean {
  return value.length >= FRAME_BYTES && value[0] === 0;
}

/** Returns the header in which Confluent's serializers can put the prefix. */
export function schemaHeader({ headers }: ConsumerRecord, part: 'key' | 'value'): Buffer | undefined {
  return headers.findLast(([name]) => name === schemaIdHeader(part))?.[1] ?? undefined;
}

/**
 * Returns the JSON text after a schema registry prefix, or undefined. A scalar is accepted only with `mayBeScalar`,
 * because binary values, such as small integers, can look like a prefix followed by a digit.
 */
export function framedJson(value: Buffer, mayBeScalar: boolean): string | undefined {
  return isFramed(value) ? jsonText(value.subarray(FRAME_BYTES), mayBeScalar) : undefined;
}

export function jsonText(bytes: Buffer, mayBeScalar: boolean): string | undefined {
  if (!isUtf8(bytes)) return undefined;
  const text = bytes.toString();
  if (!mayBeScalar && !/^\s*[[{]/.test(text)) return undefined;
  try {
    JSON.parse(text);
    return text;
  } catch {
    return undefined;
  }
}
