import { CODEC_SCHEMA, isPromise, isTextCodec, isTopic, typeName, usageError } from '@moldau/client/internal';
import { invalidConfig } from '@moldau/core';

/** The latest time of a Date. */
const TIME_MAX = 8.64e15;

export function checkTopic(given: unknown, call: string): void {
  if (!isTopic(given))
    throw invalidConfig(`the topic of ${call} is ${typeName(given)}`, "pass topic('orders', { key, value })");
}

export function checkChoice(name: string, value: unknown, choices: readonly unknown[], call: string): void {
  if (!choices.includes(value))
    throw invalidConfig(`${call} with ${name}=${JSON.stringify(value)}`, `use ${choices.join(' or ')}`);
}

/** Returns the result of an application's function. A promise would recur for every record, so it ends the run. */
export function synchronous<Result>(result: Result, label: string): Result {
  if (!isPromise(result)) return result;
  result.then(undefined, () => {});
  throw usageError('INVALID_REQUEST', `a function of ${label} returned a promise`, 'move async calls into mapAsync()');
}

/** Returns a number or a Date as milliseconds since 1970, or throws. */
export function timeOf(given: unknown, what: string): number {
  const time = typeof given === 'object' && typeName(given) === 'a Date' ? Number(given) : given;
  if (typeof time === 'number' && time >= 0 && time <= TIME_MAX) return time;
  const shown = typeof time === 'number' ? time : typeName(time);
  throw new RangeError(`${what} is ${shown}, but must be a Date or a number of milliseconds since 1970`);
}

/** A join compares the bytes of keys, including the schema id in their prefix. */
export function checkKeySchemas(left: object, right: object, call: string): void {
  const hint = "use keyBy() with the other input's key codec";
  if ([left, right].some(isTextCodec) && [left, right].some((codec) => Object(codec)[CODEC_SCHEMA]?.id === 'prefix'))
    throw invalidConfig(`the keys of only one input of ${call} begin with a schema id, so no keys would match`, hint);
  const [one, other] = [left, right].map((codec) => {
    const { id, schemaType, schema, references } = Object(codec)[CODEC_SCHEMA] ?? {};
    if (id !== 'prefix') return schemaType;
    return JSON.stringify({ schema, references }, (key, part) =>
      key === 'schema' && schemaType === 'AVRO' ? JSON.stringify(JSON.parse(part)) : part,
    );
  });
  if (one !== undefined && other !== undefined && one !== other)
    throw invalidConfig(`the inputs of ${call} have different key schemas, so no keys would match`, hint);
}
