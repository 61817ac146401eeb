import { isUtf8 } from 'node:buffer';
import { INT32_MAX } from '@moldau/core';
import { invalidRequest } from '@moldau/operations';

/** Validates and types a value from a request. Throws an HttpError that refers to the value as `name`. */
export type Reader<Value> = (value: unknown, name: string) => Value;

type Read<Readers> = { readonly [Name in keyof Readers]: Readers[Name] extends Reader<infer Value> ? Value : never };

/** The Kafka protocol encodes the length of a string in 16 bits. */
const TEXT_BYTES_MAX = 2 ** 15 - 1;

function wrong(value: unknown, name: string, form: string): Error {
  return invalidRequest(value === undefined ? `${name} is missing` : `${name} is not ${form}`, `give ${form}`);
}

/** A string that is limited only by the size of the request body. */
export const longText: Reader<string> = (value, name) => {
  if (typeof value !== 'string') throw wrong(value, name, 'a string');
  if (!value.isWellFormed()) throw invalidRequest(`${name} contains an unpaired surrogate, which UTF-8 cannot encode`);
  return value;
};

export const text: Reader<string> = (value, name) => {
  if (Buffer.byteLength(longText(value, name)) <= TEXT_BYTES_MAX) return value as string;
  throw invalidRequest(`${name} is longer than ${TEXT_BYTES_MAX} bytes`);
};

export const flag: Reader<boolean> = (value = false, name) => {
  if (typeof value !== 'boolean') throw wrong(value, name, 'true or false');
  return value;
};

export const number: Reader<number> = (value, name) => {
  if (!Number.isFinite(value)) throw wrong(value, name, 'a number');
  return value as number;
};

export function whole(min: number, max = INT32_MAX): Reader<number> {
  return (value, name) => {
    if (Number.isSafeInteger(value) && (value as number) >= min && (value as number) <= max) return value as number;
    throw wrong(value, name, `a whole number from ${min} ${max === Number.MAX_SAFE_INTEGER ? 'on' : `to ${max}`}`);
  };
}

export function oneOf<const Word extends string>(...words: readonly Word[]): Reader<Word> {
  return (value, name) => {
    if (words.includes(value as Word)) return value as Word;
    throw wrong(value, name, `one of ${words.join(', ')}`);
  };
}

export function optional<Value>(read: Reader<Value>): Reader<Value | undefined> {
  return (value, name) => (value === undefined ? undefined : read(value, name));
}

export function nullable<Value>(read: Reader<Value>): Reader<Value | null> {
  return (value, name) => (value === null ? null : read(value, name));
}

export function list<Value>(read: Reader<Value>): Reader<Value[]> {
  return (value, name) => {
    if (!Array.isArray(value)) throw wrong(value, name, 'a list');
    return value.map((item, index) => read(item, `${name}[${index}]`));
  };
}

/** An object with arbitrary keys. */
export function dictionary<Value>(read: Reader<Value>): Reader<Record<string, Value>> {
  return (value, name) => {
    const entries = Object.entries(fieldsOf(value, name));
    return Object.fromEntries(entries.map(([key, item]) => [text(key, `a name in ${name}`), read(item, key)]));
  };
}

/** Rejects unknown fields, so that a misspelled `dryRun` cannot cause a real change. */
export function object<Readers extends Record<string, Reader<unknown>>>(readers: Readers): Reader<Read<Readers>> {
  return (value, name) => {
    const fields = fieldsOf(value, name);
    const unknown = Object.keys(fields).find((field) => !Object.hasOwn(readers, field));
    if (unknown !== undefined)
      throw invalidRequest(`${name} has no "${unknown.slice(0, 100)}"`, `it takes ${Object.keys(readers).join(', ')}`);
    const inner = (field: string) => (name.startsWith('the ') ? field : `${name}.${field}`);
    const entries = Object.entries(readers).map(([field, read]) => [field, read(fields[field], inner(field))]);
    return Object.fromEntries(entries) as Read<Readers>;
  };
}

export const place = object({ topic: text, partition: whole(0) });

/** Parses and validates a JSON body. An empty body is treated as `{}`. */
export function readBody<Readers extends Record<string, Reader<unknown>>>(
  body: Buffer,
  readers: Readers,
): Read<Readers> {
  let json: unknown;
  try {
    json = body.length === 0 ? {} : JSON.parse(utf8(body));
  } catch {
    throw invalidRequest('the body is not JSON in UTF-8'); // the parser's message could quote a password
  }
  return object(readers)(json, 'the body');
}

/** Validates query parameters. Those listed in `texts` stay strings; the others may become numbers or booleans. */
export function readQuery<Readers extends Record<string, Reader<unknown>>>(
  query: URLSearchParams,
  readers: Readers,
  texts: readonly string[] = [],
): Read<Readers> {
  const given = [...query].filter(([, value]) => value !== '');
  const fields = given.map(([name, value]) => [name, texts.includes(name) ? value : typed(value)]);
  return object(readers)(Object.fromEntries(fields), 'the query');
}

/** Converts a path segment or query value to a number or boolean if it looks like one. */
export function typed(value: string): unknown {
  if (value === 'true' || value === 'false') return value === 'true';
  return /^-?\d+$/.test(value) ? Number(value) : value;
}

export function utf8(bytes: Buffer): string {
  if (!isUtf8(bytes)) throw new Error('the request body is not UTF-8');
  return bytes.toString();
}

function fieldsOf(value: unknown, name: string): Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) throw wrong(value, name, 'an object');
  return value as Record<string, unknown>;
}
