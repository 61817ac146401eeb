import { getOrCreate } from '@moldau/core';
import { Ajv, type SchemaObject, type ValidateFunction } from 'ajv';
import { Ajv2019 } from 'ajv/dist/2019.js';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { isObject, type Json, type JsonDocument, shown } from '../exact-json.ts';
import { invalid } from '../shapes.ts';

export type Draft = 4 | 6 | 7 | 2019 | 2020;

const KEYWORDS_BY_DRAFT = {
  4: `$ref type enum allOf anyOf oneOf not minimum maximum exclusiveMinimum exclusiveMaximum multipleOf minLength
    maxLength pattern format items additionalItems minItems maxItems uniqueItems properties patternProperties
    additionalProperties required dependencies minProperties maxProperties`,
  6: 'const contains propertyNames',
  7: 'if then else contentEncoding contentMediaType',
  2019: '$recursiveRef dependentRequired dependentSchemas minContains maxContains unevaluatedItems unevaluatedProperties',
  2020: '$dynamicRef prefixItems',
  // No draft has this keyword of OpenAPI, but ajv applies it.
  Infinity: 'nullable',
};

/** The draft that introduced each validating keyword. */
export const FIRST_DRAFT: ReadonlyMap<string, number> = new Map(
  Object.entries(KEYWORDS_BY_DRAFT).flatMap(([draft, words]) =>
    words.split(/\s+/).map((word) => [word, Number(draft)] as const),
  ),
);

export function draftOf(json: Json, fallback: Draft = 7): Draft {
  const uri = isObject(json) && typeof json.$schema === 'string' ? json.$schema : '';
  const match = /json-schema\.org\/draft[-/](0[467]|2019|2020)/.exec(uri);
  return match === null ? fallback : (Number(match[1]) as Draft);
}

/** Each validator has its own Ajv and is stored only when complete, so an aborted task leaves nothing half built. */
const validators = new Map<Draft, ValidateFunction>();

export function checkMetaSchema({ json, compact }: JsonDocument): void {
  const draft = draftOf(json);
  const validate = getOrCreate(validators, draft, () => compileMetaSchema(draft));
  if (validate(JSON.parse(compact))) return;
  const errors = validate.errors!.toSorted((a, b) => b.instancePath.length - a.instancePath.length);
  const { instancePath, message, params } = errors[0]!;
  const allowed = params.allowedValues === undefined ? '' : ` (${params.allowedValues.join(', ')})`;
  invalid(`${shown(`#${instancePath}`)} ${message}${allowed} in draft ${draft} of JSON Schema`);
}

function compileMetaSchema(draft: Draft): ValidateFunction {
  const options = { strict: false, validateSchema: false, validateFormats: false, code: { optimize: false } };
  if (draft === 2020) return new Ajv2020(options).getSchema('https://json-schema.org/draft/2020-12/schema')!;
  if (draft === 2019) return new Ajv2019(options).getSchema('https://json-schema.org/draft/2019-09/schema')!;
  const ajv = new Ajv(options);
  const draft7 = ajv.schemas['http://json-schema.org/draft-07/schema']!.schema as SchemaObject;
  const exclusive = { type: draft === 4 ? 'boolean' : 'number' };
  // Draft 7 only recommends distinct values in an enum, and ajv needs quadratic time to check them.
  const changed = { enum: { type: 'array' }, exclusiveMinimum: exclusive, exclusiveMaximum: exclusive };
  return ajv.compile({ ...draft7, $id: 'meta-schema', properties: { ...draft7.properties, ...changed } });
}
