import { isDeepStrictEqual } from 'node:util';
import { type EncodeContext, json, type StandardSchema } from '@moldau/client';
import { andThen } from '@moldau/client/internal';
import { invalidConfig } from '@moldau/core';
import type { JsonCodecOptions, JsonReference } from '../codec-options.ts';
import { fileText } from '../file-text.ts';
import { localReferences } from '../local-references.ts';
import type { CodecFormat } from '../registry-codec.ts';
import type { LocalSchema } from '../registry-contract.ts';
import { DefaultsWriter } from './defaults-writer.ts';
import { ViolationFinder } from './violation-finder.ts';
import { CONSTRUCTS, constructsByPath, isZod, MISMATCHES, mismatchesIn } from './zod-constructs.ts';
import { WIDE_ZOD_OPTIONS, ZOD_OPTIONS } from './zod-options.ts';

type Given = Pick<JsonReference, 'schema' | 'jsonSchema' | 'references'> & Pick<JsonCodecOptions, 'widen'>;

/** The part of Standard JSON Schema that this file uses. */
interface Convertible {
  readonly vendor?: string;
  readonly jsonSchema?: { input(options: { target: string; libraryOptions: object | undefined }): object };
}

const DATA_KEYWORDS = ['const', 'default', 'enum', 'examples'];
const MAP_KEYWORDS = ['properties', 'patternProperties', 'definitions', '$defs', 'dependencies', 'dependentSchemas'];
/** A recursive schema has any number of paths. */
const WARNINGS_MAX = 1000;

export function jsonFormat<Value, Input>(
  schema: StandardSchema<Input, Value>,
  { largeIntegers, ...options }: JsonCodecOptions,
): CodecFormat<Value, Input> {
  const codec = json(schema, { largeIntegers });
  if (typeof (options.widen ?? false) !== 'boolean')
    throw invalidConfig('`widen` is not a boolean', 'pass true or false');
  const isConvertedByZod = isZod(schema) && options.jsonSchema === undefined;
  if (options.widen && !isConvertedByZod)
    throw invalidConfig('`widen` applies only to a JSON Schema that zod converts', 'omit it');
  const local = localSchema({ ...options, schema });
  if (!isConvertedByZod) return { ...codec, ...local };
  const byPath = constructsByPath(schema);
  const constructs = new Set(byPath.values().flatMap((each) => each.values()));
  const defaults = constructs.has('default') ? new DefaultsWriter(schema, { largeIntegers }) : undefined;
  const remedies: string[] = Array.from(mismatchesIn(schema), (each) => MISMATCHES[each]);
  if (constructs.values().some((each) => CONSTRUCTS[each].isLenient)) {
    remedies.push('send a value that needs no fallback, coercion or cleaning');
    if (!options.widen) remedies.push('register a wider schema with `widen: true`, which has another id');
  }
  const warnOfViolations = remedies.length > 0 ? violationWarner({ ...options, schema }, remedies) : undefined;
  const finish = (given: string, context: EncodeContext): string => {
    // A key's bytes decide its partition, so they stay as they were given.
    const source = defaults && context.part === 'value' ? defaults.complete(given) : given;
    warnOfViolations?.(source, context);
    return source;
  };
  return {
    ...local,
    encode: (value, context) => andThen(codec.encode(value, context), (source) => finish(source as string, context)),
    decode: codec.decode,
    hidden: Array.from(byPath, ([path, own]) => ({
      path,
      constructs: Array.from(own, (each) => CONSTRUCTS[each].text),
    })),
  };
}

/** Returns a function that warns once for each field in which a written record violates the registered schema. */
function violationWarner(given: Given, remedies: readonly string[]): (source: string, context: EncodeContext) => void {
  const finder = new ViolationFinder(jsonSchemaOf(given));
  const warned = new WeakMap<object, Set<string>>();
  return (source, { topic, part, warn }) => {
    if (warn === undefined) return;
    for (const { path, keyword } of finder.find(JSON.parse(source))) {
      const field = `${path && `${path.replace(/^\./, '')} in `}a ${part} of ${topic}`;
      const fields = warned.get(warn) ?? new Set<string>();
      if (fields.has(field) || fields.size >= WARNINGS_MAX) continue;
      warned.set(warn, fields.add(field));
      warn(
        `${field} violates "${keyword}" of its registered JSON Schema, so consumers in other languages may reject the record; ${remedies.join(', or ')}`,
      );
    }
  };
}

function localSchema(given: Given): LocalSchema {
  const parts = new Map<string, object>();
  const references = localReferences(given.references, { jsonSchema: true }, (own) => {
    const reference = { ...own, widen: given.widen };
    const { $schema, definitions, ...part } = jsonSchemaOf(reference);
    // zod moves a part that has an id to the definitions, even if it is the whole schema.
    parts.set(reference.name, Object(definitions)[String(part.$ref).replace('#/definitions/', '')] ?? part);
    return localSchema(reference);
  });
  // The libraries write a shared part in place, so it is recognized by its content.
  const asReference = (node: object) => {
    const $ref = parts.keys().find((name) => isDeepStrictEqual(parts.get(name), node));
    return $ref === undefined ? node : { $ref };
  };
  const schema = JSON.stringify(mapSchemas(jsonSchemaOf(given), asReference));
  const unused = references.find(({ name }) => !schema.includes(`"$ref":${JSON.stringify(name)}`));
  if (unused !== undefined && given.jsonSchema === undefined)
    throw invalidConfig(
      `the schema does not contain its reference '${unused.name}'`,
      'use that part unchanged, or pass a `jsonSchema` with the $ref',
    );
  return { schemaType: 'JSON', schema, references };
}

/** Every registry understands draft 7. */
function jsonSchemaOf({ schema, jsonSchema: given, widen }: Given): Record<string, unknown> {
  const jsonSchema = fileText(given);
  const { vendor, jsonSchema: converter } = (schema?.['~standard'] ?? {}) as Convertible;
  if (!['object', 'string'].includes(typeof (jsonSchema ?? converter)))
    throw invalidConfig(
      'schemas.json() has no JSON Schema to register',
      vendor === 'valibot'
        ? 'wrap the schema in toStandardJsonSchema() of @valibot/to-json-schema'
        : 'pass a schema of zod 4.2 or newer or of ArkType, or an object as the option `jsonSchema`',
    );
  try {
    if (typeof jsonSchema === 'string') return JSON.parse(jsonSchema);
    const libraryOptions = vendor !== 'zod' ? undefined : widen ? WIDE_ZOD_OPTIONS : ZOD_OPTIONS;
    // A default may be computed, as from the time, which would give each process a schema of its own.
    const convert = () =>
      mapSchemas(converter!.input({ target: 'draft-07', libraryOptions }), ({ default: _, ...rest }) => rest);
    return JSON.parse(JSON.stringify(jsonSchema ?? convert()));
  } catch (error) {
    throw invalidConfig(
      `schemas.json() cannot convert the schema (${(error as Error).message})`,
      'change that part, or pass the option `jsonSchema`',
    );
  }
}

/** Replaces each subschema, parents first. The keys of a map are not keywords. */
function mapSchemas(node: unknown, replace: (schema: { default?: unknown }) => object, isMap = false): unknown {
  if (typeof node !== 'object' || node === null) return node;
  if (Array.isArray(node)) return node.map((each) => mapSchemas(each, replace));
  const convert = (key: string, value: unknown) =>
    !isMap && DATA_KEYWORDS.includes(key) ? value : mapSchemas(value, replace, !isMap && MAP_KEYWORDS.includes(key));
  return Object.fromEntries(
    Object.entries(isMap ? node : replace(node)).map(([key, value]) => [key, convert(key, value)]),
  );
}
