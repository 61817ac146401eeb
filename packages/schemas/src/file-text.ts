import { isPromise } from '@moldau/client/internal';
import { invalidConfig } from '@moldau/core';

/** Returns the text of a schema that is given as the bytes of its file, and any other schema unchanged. */
export function fileText<Schema>(schema: Schema): Schema | string {
  if (isPromise(schema)) throw invalidConfig('the schema is a promise', 'await it');
  const isBytes = schema instanceof Uint8Array || schema instanceof ArrayBuffer;
  return isBytes ? new TextDecoder().decode(schema) : schema;
}
