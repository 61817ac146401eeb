// What the SDK knows about the codecs of `moldau/schemas`.
import type { MoldauError } from '@moldau/core';
import { registryOutage } from '../usage-error.ts';

/** The property that describes a codec's schema. The CLI reads it from codecs of the application's copy of the SDK. */
export const CODEC_SCHEMA = Symbol.for('moldau.codec.schema');

/** The headers in which Confluent's serializers name the schema of a key or value that has no prefix. */
export const SCHEMA_ID_HEADERS = { key: '__key_schema_id', value: '__value_schema_id' } as const;

/** Marks the context of a key that is encoded only to find a row, so that its codec registers nothing. */
export const KEY_LOOKUP = Symbol.for('moldau.codec.key-lookup');

const waits = new WeakMap<object, Iterable<object>>();

/** Notes that the record waits for these codecs of a schema registry until `conversion` settles. */
export function awaitRegistry(record: object, conversion: PromiseLike<unknown>, codecs: Iterable<object>): void {
  const end = () => waits.get(record) === codecs && waits.delete(record);
  waits.set(record, codecs);
  conversion.then(end, end);
}

/** A codec without a request in flight is running the application's own validation. */
export function awaitsRegistry(record: object): boolean {
  return [...(waits.get(record) ?? [])].some((codec) => Object(codec)[CODEC_SCHEMA].isWaiting());
}

/** Returns the error for a timeout that a schema registry has caused outside of the handler, or else undefined. */
export function registryTimedOut(records: readonly object[], timeoutMs: number): MoldauError | undefined {
  if (!records.some(awaitsRegistry)) return undefined;
  return registryOutage(`the schema registry did not provide a record's schema within timeoutMs=${timeoutMs}`);
}
