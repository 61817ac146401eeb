// Validates the parts of a request. Clients send null for a field that they leave out.
import { isUtf8 } from 'node:buffer';
import { INT32_MAX } from '@moldau/core';
import { SCHEMA_BYTES_MAX, SCHEMA_TYPES, type SchemaType } from '@moldau/schema-formats/shapes';
import { type RegistryErrorName, reject } from '../registry-error.ts';
import { type Config, LEVELS, type Metadata, POLICIES } from '../store/entries.ts';

export type Fields = Readonly<Record<string, unknown>>;

export interface GivenSchema {
  readonly schemaType: SchemaType;
  readonly schema: string;
  readonly references: readonly {
    readonly name: string;
    readonly subject: string;
    readonly version: number | 'latest';
  }[];
  readonly metadata: Metadata | undefined;
  readonly id: number | undefined;
  readonly version: number | undefined;
  readonly guid: string | undefined;
}

export const REFERENCES_MAX = 1000;
const SUBJECT_LENGTH_MAX = 1000;
const METADATA_LENGTH_MAX = 64 * 1024;
const VALUES_MAX = 10_000;
const [QUOTE, BACKSLASH, COMMA, BRACKET, BRACE] = Buffer.from('"\\,[{');
const GUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;

export function readFields(body: Buffer): Fields {
  if (!isUtf8(body)) reject('BAD_REQUEST', 'the request body is not valid UTF-8');
  if (hasTooManyValues(body))
    reject('TOO_LARGE', `the request body has more than ${VALUES_MAX} JSON values; a schema must be one string`);
  let parsed: unknown;
  try {
    parsed = JSON.parse(body.toString().replace(/^\uFEFF/, ''));
  } catch (error) {
    reject('BAD_REQUEST', `the request body is not valid JSON: ${(error as Error).message}`);
  }
  return fieldsOf(parsed, 'BAD_REQUEST', 'the request body');
}

/** A long string is cheap to parse, but a body of that size with small values would block the event loop for seconds. */
function hasTooManyValues(body: Buffer): boolean {
  for (let at = 0, values = 0, isInString = false; at < body.length; at++) {
    const byte = body[at];
    if (byte === QUOTE) isInString = !isInString;
    else if (byte === BACKSLASH) at++;
    else if (!isInString && (byte === COMMA || byte === BRACKET || byte === BRACE) && ++values > VALUES_MAX)
      return true;
  }
  return false;
}

/** `:.:` is the default context. */
export function readSubject(given: unknown): string {
  const subject = typeof given === 'string' ? given.replace(/^:\.:/, '') : '';
  if (subject === '' || subject.length > SUBJECT_LENGTH_MAX)
    reject('INVALID_SUBJECT', `a subject must have 1 to ${SUBJECT_LENGTH_MAX} characters`);
  if (/[\p{Cc}\p{Cs}]/u.test(subject)) reject('INVALID_SUBJECT', 'a subject must not contain control characters');
  if (/^:[.*]/.test(subject))
    reject('INVALID_SUBJECT', `'${subject}' names a context, and Moldau has only the default one`);
  // HTTP clients remove these from a path.
  if (subject === '.' || subject === '..') reject('INVALID_SUBJECT', `a subject cannot be named '${subject}'`);
  return subject;
}

export function readVersion(given: unknown): number | 'latest' {
  if (given === 'latest' || given === '-1' || given === -1) return 'latest';
  return readInteger(given, 1, 'INVALID_VERSION', "a version other than 'latest'");
}

export function readInteger(given: unknown, min: number, error: RegistryErrorName, what: string): number {
  const value = typeof given === 'string' && /^-?\d+$/.test(given) ? Number(given) : given;
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= INT32_MAX) return value;
  reject(error, `${what} must be an integer from ${min} to ${INT32_MAX}`);
}

export function readWord<Word extends string>(
  given: unknown,
  words: readonly Word[],
  error: RegistryErrorName,
  what: string,
): Word {
  const word = words.find((each) => typeof given === 'string' && each === given.toUpperCase());
  return word ?? reject(error, `${what} must be one of ${words.join(', ')}`);
}

export function readSchema(fields: Fields): GivenSchema {
  // Clients send back what they have read, so the fields of a response are accepted.
  const { schema, schemaType, references = [], metadata, ruleSet, id = -1, version = -1, guid, ...others } = fields;
  if (typeof schema !== 'string' || schema.trim() === '')
    reject('INVALID_SCHEMA', "the field 'schema' must have the text of the schema, as a JSON string");
  if (Buffer.byteLength(schema) > SCHEMA_BYTES_MAX) reject('TOO_LARGE', 'the schema is larger than 1 MiB');
  if (!schema.isWellFormed()) reject('INVALID_SCHEMA', 'the schema is not valid Unicode');
  if (!isEmpty(ruleSet)) reject('INVALID_RULE_SET', 'Moldau does not support rule sets');
  rejectOthers(others, 'INVALID_SCHEMA', ['subject', 'ts', 'deleted']);
  if (guid && (typeof guid !== 'string' || !GUID.test(guid))) reject('INVALID_SCHEMA', 'the guid must be a UUID');
  return {
    schemaType: readWord(schemaType || 'AVRO', SCHEMA_TYPES, 'INVALID_SCHEMA', 'schemaType'),
    schema,
    references: readReferences(references),
    metadata: metadata === undefined ? undefined : readMetadata(metadata),
    id: id === -1 ? undefined : readInteger(id, 0, 'INVALID_SCHEMA', 'an id'),
    version: version === -1 ? undefined : readInteger(version, 1, 'INVALID_VERSION', 'a version'),
    guid: guid ? String(guid).toLowerCase() : undefined,
  };
}

export function readConfig(fields: Fields): Config {
  const { compatibilityLevel, compatibility = compatibilityLevel, compatibilityPolicy, normalize, ...others } = fields;
  const error = 'INVALID_CONFIG';
  if (!isEmpty(others.defaultRuleSet) || !isEmpty(others.overrideRuleSet))
    reject('INVALID_RULE_SET', 'Moldau does not support rule sets');
  rejectOthers(others, error);
  if (normalize !== undefined && typeof normalize !== 'boolean') reject(error, 'normalize must be true or false');
  if ((compatibility ?? compatibilityPolicy ?? normalize) === undefined)
    reject(error, 'a config needs compatibility, compatibilityPolicy or normalize');
  return {
    ...(compatibility !== undefined && { compatibilityLevel: readWord(compatibility, LEVELS, error, 'compatibility') }),
    ...(compatibilityPolicy !== undefined && {
      compatibilityPolicy: readWord(compatibilityPolicy, POLICIES, error, 'compatibilityPolicy'),
    }),
    ...(normalize !== undefined && { normalize }),
  };
}

function readReferences(given: unknown): GivenSchema['references'] {
  if (!Array.isArray(given) || given.length > REFERENCES_MAX)
    reject('INVALID_SCHEMA', `references must be a list of at most ${REFERENCES_MAX}`);
  const names = new Set<string>();
  return given.map((each) => {
    const { name, subject, version } = fieldsOf(each, 'INVALID_SCHEMA', 'a reference');
    if (typeof name !== 'string' || name === '') reject('INVALID_SCHEMA', 'a reference needs a name');
    if (names.size === names.add(name).size) reject('INVALID_SCHEMA', `two references have the name '${name}'`);
    return { name, subject: readSubject(subject), version: readVersion(version) };
  });
}

function readMetadata(given: unknown): Metadata {
  const error = 'INVALID_SCHEMA';
  const { tags, properties, sensitive, ...others } = fieldsOf(given, error, 'metadata');
  rejectOthers(others, error);
  let length = 0;
  const text = (value: unknown): string => {
    if (typeof value === 'object') reject(error, 'the values in metadata must be strings');
    length += String(value).length + 1;
    return length > METADATA_LENGTH_MAX ? reject('TOO_LARGE', 'the metadata is larger than 64 KiB') : String(value);
  };
  const list = (value: unknown) =>
    Array.isArray(value) ? value.map(text).sort() : reject(error, 'tags and sensitive names must be lists');
  const sorted = <Value>(object: unknown, read: (value: unknown) => Value) => {
    const fields = fieldsOf(object, error, 'each of metadata.tags and metadata.properties');
    return Object.fromEntries(list(Object.keys(fields)).map((key) => [key, read(fields[key])]));
  };
  const has = (value: unknown) => value !== undefined && (typeof value !== 'object' || Object.keys(value!).length > 0);
  return {
    ...(has(tags) && { tags: sorted(tags, list) }),
    ...(has(properties) && { properties: sorted(properties, text) }),
    ...(has(sensitive) && { sensitive: list(sensitive) }),
  };
}

function fieldsOf(given: unknown, error: RegistryErrorName, what: string): Fields {
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    reject(error, `${what} must be a JSON object`);
  return Object.fromEntries(Object.entries(given).filter(([, value]) => value !== null));
}

function rejectOthers(others: Fields, error: RegistryErrorName, ignored: readonly string[] = []): void {
  const name = Object.keys(others).find((each) => !ignored.includes(each) && !isEmpty(others[each]));
  if (name !== undefined) reject(error, `Moldau does not support the field '${name}'`);
}

/** Whether a field requests nothing, as `{ "domainRules": [] }` does. */
function isEmpty(value: unknown, depth = 2): boolean {
  return (
    !value || (typeof value === 'object' && depth > 0 && Object.values(value).every((each) => isEmpty(each, depth - 1)))
  );
}
