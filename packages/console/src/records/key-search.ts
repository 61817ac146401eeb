import type { KeyFormat } from '@moldau/operations';
import { invalidRequest } from '@moldau/operations';
import { canonicalJson, decodedJson } from './decoded-json.ts';

/** Big-endian and signed, as Java's IntegerSerializer and LongSerializer write them. */
const INTEGER_BYTES = { int32: 4, int64: 8 } as const;
/** Long enough for an int64 with a sign and some leading zeros. */
const INTEGER = /^[+-]?\d{1,30}$/;

type IntegerFormat = keyof typeof INTEGER_BYTES;

/**
 * Encodes the key that a user typed. Returns undefined for Avro, whose bytes depend on the writer's schema id. Throws
 * an HttpError if the key is not valid in the format.
 */
export function keyBytes(key: string, format: KeyFormat): Buffer | undefined {
  if (format === 'avro') return undefined;
  if (format === 'text') return Buffer.from(key);
  if (format !== 'hex') return integerBytes(key.trim(), format);
  const digits = key.replace(/\s/g, '').replace(/^0x/i, '');
  if (digits.length % 2 === 0 && !/[^0-9a-f]/i.test(digits)) return Buffer.from(digits, 'hex');
  throw invalidRequest('the key is not hex', 'write two hex digits (0-9, a-f) for each byte');
}

function integerBytes(key: string, format: IntegerFormat): Buffer {
  const bits = 8 * INTEGER_BYTES[format];
  const limit = 2n ** BigInt(bits - 1);
  if (!INTEGER.test(key) || BigInt(key) < -limit || BigInt(key) >= limit)
    throw invalidRequest(`the key is not an ${format}`, `write a whole number from ${-limit} to ${limit - 1n}`);
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(BigInt(key));
  return bytes.subarray(-INTEGER_BYTES[format]);
}

/** Throws an Error for a key of another length. */
export function decodeInteger(key: Buffer, format: IntegerFormat): bigint {
  if (key.length !== INTEGER_BYTES[format])
    throw new Error(`an ${format} has ${INTEGER_BYTES[format]} bytes, and the key has ${key.length}`);
  return format === 'int32' ? BigInt(key.readInt32BE()) : key.readBigInt64BE();
}

/** Tests whether a record's key is the typed one. An Avro key is typed as JSON; a string needs no quotes. */
export function keyMatcher(
  typed: string,
  format: KeyFormat,
  decode: (key: Buffer, header?: Buffer) => unknown,
): (key: Buffer, header?: Buffer) => boolean {
  const bytes = keyBytes(typed, format);
  if (bytes !== undefined) return (key) => key.equals(bytes);
  const wanted = [JSON.stringify(typed)];
  try {
    wanted.push(canonicalJson(typed));
  } catch {
    // The typed key is not JSON, so it can match only an Avro string.
  }
  return (key, header) => wanted.includes(canonicalJson(decodedJson(decode(key, header))));
}
