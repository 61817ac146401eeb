import { draftOf } from '@moldau/schema-formats/json-drafts';
import type { SchemaSource } from '@moldau/schema-formats/shapes';
import { Mismatch } from '@moldau/schemas/avro-writer';
import { Ajv, type AnySchema, type KeywordDefinition } from 'ajv';
import { Ajv2019 } from 'ajv/dist/2019.js';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { Decimal } from './decimal.ts';

/** Like most validators, it ignores `format`. */
const OPTIONS = {
  strict: false,
  validateSchema: false,
  validateFormats: false,
  ownProperties: true,
  logger: false,
} as const;

/** ajv divides doubles, so that it would not take 0.07 for a multiple of 0.01. */
const MULTIPLE_OF: KeywordDefinition = {
  keyword: 'multipleOf',
  type: 'number',
  errors: false,
  validate: (step: number, value: number) => Decimal.from(value).isMultipleOf(Decimal.from(step)),
  error: { message: ({ schema }) => `must be a multiple of ${schema}` },
};

/** The function that this returns throws a Mismatch for data that the JSON Schema rejects. Throws for an invalid schema. */
export function jsonValidator({ schema, dependencies }: SchemaSource): (data: unknown) => void {
  const draft = draftOf(JSON.parse(schema));
  const ajv = new (draft === 2020 ? Ajv2020 : draft === 2019 ? Ajv2019 : Ajv)(OPTIONS);
  ajv.removeKeyword('id'); // Draft 4 has it, and ajv would reject it.
  ajv.removeKeyword('multipleOf').addKeyword(MULTIPLE_OF);
  const parse = (text: string): AnySchema => JSON.parse(text, modernized);
  for (const { name, schema: text } of dependencies) ajv.addSchema(parse(text), name);
  const validate = ajv.compile(parse(schema));
  return (data) => {
    if (validate(data) === true) return;
    const { instancePath, message, params } = validate.errors!.at(-1)!;
    const mismatch = new Mismatch(params.additionalProperty ? `${message}: ${params.additionalProperty}` : message);
    mismatch.issues[0]!.path = instancePath.split('/').slice(1);
    throw mismatch;
  };
}

/** Draft 4 marks a bound as exclusive with a boolean. With `$async`, ajv would return a promise. */
function modernized(this: Record<string, unknown>, name: string, value: unknown): unknown {
  if (typeof value !== 'boolean') return value;
  if (name === 'exclusiveMinimum') return value ? this.minimum : undefined;
  if (name === 'exclusiveMaximum') return value ? this.maximum : undefined;
  return name === '$async' ? undefined : value;
}
