import { isUtf8 } from 'node:buffer';

/** The schema registry prefix: a zero byte and the four-byte schema id. */
export const FRAME_BYTES = 5;

export function isFramed(value: Buffer): boolean {
  return value.length >= FRAME_BYTES && value[0] === 0;
}

/**
 * Returns the JSON text after a schema registry prefix, or undefined. A scalar is accepted only with `mayBeScalar`,
 * because binary values, such as small integers, can look like a prefix followed by a digit.
 */
export function framedJson(value: Buffer, mayBeScalar: boolean): string | undefined {
  if (!isFramed(value) || !isUtf8(value.subarray(FRAME_BYTES))) return undefined;
  const text = value.toString('utf8', FRAME_BYTES);
  if (!mayBeScalar && !/^\s*[[{]/.test(text)) return undefined;
  try {
    JSON.parse(text);
    return text;
  } catch {
    return undefined;
  }
}
