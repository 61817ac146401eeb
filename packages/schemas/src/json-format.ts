import { isDeepStrictEqual } from 'node:util';
import { json, type StandardSchema } from '@moldau/client';
import { invalidConfig } from '@moldau/core';
import type { JsonCodecOptions, JsonReference } from './codec-options.ts';
import { localReferences } from './local-references.ts';
import type { CodecFormat } from './registry-codec.ts';
import type { LocalSchema } from './registry-contract.ts';
import { ZOD_OPTIONS } from './zod-options.ts';

type Given = Pick<JsonReference, 'schema' | 'jsonSchema' | 'references'>;

/** The part of Standard JSON Schema that this file uses. */
interface Convertible {
  readonly vendor?: string;
  readonly jsonSchema?: { input(options: { target: string; libraryOptions: object | undefined }): object };
}

const DATA_KEYWORDS = ['const', 'default', 'enum', 'examples'];
const MAP_KEYWORDS = ['properties', 'patternProperties', 'definitions', '$defs', 'dependencies', 'dependentSchemas'];

export function jsonFormat<Value, Input>(
  schema: StandardSchema<Input, Value>,
  { largeIntegers, ...options }: JsonCodecOptions,
): CodecFormat<Value, Input> {
  return { ...json(schema, { largeIntegers }), ...localSchema({ ...options, schema }) };
}

function localSchema(given: Given): LocalSchema {
  const parts = new Map<string, object>();
  const references = localReferences(given.references, { jsonSchema: true }, (reference) => {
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
function jsonSchemaOf({ schema, jsonSchema }: Given): Record<string, unknown> {
  const { vendor, jsonSchema: converter } = (schema?.['~standard'] ?? {}) as Convertible;
  if (typeof (jsonSchema ?? converter) !== 'object')
    throw invalidConfig(
      'schemas.json() has no JSON Schema to register',
      vendor === 'valibot'
        ? 'wrap the schema in toStandardJsonSchema() of @valibot/to-json-schema'
        : 'pass a schema of zod 4.2 or newer or of ArkType, or an object as the option `jsonSchema`',
    );
  try {
    const libraryOptions = vendor === 'zod' ? ZOD_OPTIONS : undefined;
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
