// What the SDK knows about the codecs of `moldau/schemas`.
import type { MoldauError } from '@moldau/core';
import { registryOutage } from '../usage-error.ts';

/** The property that describes a codec's schema. The CLI reads it from codecs of the application's copy of the SDK. */
export const CODEC_SCHEMA = Symbol.for('moldau.codec.schema');

/** The headers in which Confluent's serializers name the schema of a key or value that has no prefix. */
export const SCHEMA_ID_HEADERS = { key: '__key_schema_id', value: '__value_schema_id' } as const;

const decodings = new WeakMap<object, PromiseLike<unknown>>();

/** Notes that the record waits for a schema registry until `decoding` settles. */
export function awaitRegistry(record: object, decoding: PromiseLike<unknown>): void {
  const end = () => decodings.get(record) === decoding && decodings.delete(record);
  decodings.set(record, decoding);
  decoding.then(end, end);
}

/** Returns the error for a timeout that a schema registry has caused before the handler began, or else undefined. */
export function registryTimedOut(records: readonly object[], timeoutMs: number): MoldauError | undefined {
  if (!records.some((record) => decodings.has(record))) return undefined;
  return registryOutage(`the schema registry did not provide a record's schema within timeoutMs=${timeoutMs}`);
}
