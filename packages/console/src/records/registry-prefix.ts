import { isUtf8 } from 'node:buffer';

/** The schema registry prefix: a zero byte and the four-byte schema id. */
export const FRAME_BYTES = 5;

export function isFramed(value: Buffer): boolean {
  return value.length >= FRAME_BYTES && value[0] === 0;
}

/**
 * The JSON text behind a schema registry's prefix, or undefined. `mayBeScalar` is for values that are known to be JSON: many
 * binary values begin with a zero and end in a digit.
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
