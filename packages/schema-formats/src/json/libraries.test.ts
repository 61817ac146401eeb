import { toStandardJsonSchema } from '@valibot/to-json-schema';
import { scope, type } from 'arktype';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { formatDriver } from '../testing/format-driver.ts';
import { jsonSchemaFormat } from './json-schema-format.ts';

const { parse, differences, rejection } = formatDriver('JSON', jsonSchemaFormat);

/** One field in zod, valibot and ArkType. */
type Field = readonly [zod: z.ZodRawShape, valibot: v.ObjectEntries, ark: object];

const FIELDS = {
  absent: [{}, {}, {}],
  string: [{ sku: z.string() }, { sku: v.string() }, { sku: 'string' }],
  optional: [{ sku: z.string().optional() }, { sku: v.optional(v.string()) }, { 'sku?': 'string' }],
  default: [{ sku: z.string().default('a') }, { sku: v.optional(v.string(), 'a') }, { sku: 'string = "a"' }],
  nullable: [{ sku: z.string().nullable() }, { sku: v.nullable(v.string()) }, { sku: 'string | null' }],
  number: [{ sku: z.number() }, { sku: v.number() }, { sku: 'number' }],
  literal: [{ sku: z.literal('a') }, { sku: v.literal('a') }, { sku: '"a"' }],
  two: [{ sku: z.enum(['a', 'b']) }, { sku: v.picklist(['a', 'b']) }, { sku: '"a" | "b"' }],
  three: [{ sku: z.enum(['a', 'b', 'c']) }, { sku: v.picklist(['a', 'b', 'c']) }, { sku: '"a" | "b" | "c"' }],
  email: [{ sku: z.email() }, { sku: v.pipe(v.string(), v.email()) }, { sku: 'string.email' }],
} satisfies Record<string, Field>;
type FieldName = keyof typeof FIELDS;

const CHANGES: readonly (readonly [older: FieldName, newer: FieldName, backward: string, forward: string])[] = [
  ['string', 'optional', '', 'is no longer required'],
  ['string', 'default', '', 'is no longer required'],
  ['string', 'absent', '', 'was removed'],
  ['optional', 'string', 'is now required', ''],
  ['absent', 'string', 'is new and required', ''],
  ['absent', 'optional', '', ''],
  ['absent', 'default', '', ''],
  ['optional', 'absent', '', ''],
  ['string', 'number', 'changed from string to number', 'changed from string to number'],
  ['string', 'nullable', '', 'changed from string to string or null'],
  ['two', 'three', '', 'has the new value "c"'],
  ['two', 'literal', 'no longer allows the value "b"', ''],
  ['two', 'string', '', 'is no longer limited to listed values'],
];

/** The path of the field in each place. */
const PATHS = {
  nested: 'order.item.sku',
  array: 'items[].sku',
  nullable: 'item.sku',
  record: 'items.*.sku',
  tuple: 'pair[1].sku',
  union: 'item.sku',
  discriminated: 'item.sku',
  recursive: 'tree.sku',
  loose: 'sku',
};
type Place = keyof typeof PATHS | 'strict' | 'one branch';
type Emitter = { '~standard': { jsonSchema: { input(options: { target: string }): unknown } } };

function inZod([field]: Field, place: Place): Emitter {
  const item = z.object({ id: z.int(), ...field });
  const tree: z.ZodType = item.extend({ children: z.array(z.lazy(() => tree)) });
  const gift = z.object({ kind: z.literal('gift'), note: z.string() });
  return {
    nested: z.object({ order: z.object({ item }) }),
    array: z.object({ items: z.array(item) }),
    nullable: z.object({ item: item.nullable() }),
    record: z.object({ items: z.record(z.string(), item) }),
    tuple: z.object({ pair: z.tuple([z.string(), item]) }),
    union: z.object({ item: z.union([z.string(), z.object({ note: z.string() }), item]) }),
    discriminated: z.object({ item: z.discriminatedUnion('kind', [gift, item.extend({ kind: z.literal('book') })]) }),
    recursive: z.object({ tree }),
    loose: z.looseObject(item.shape),
    strict: z.strictObject(item.shape),
    'one branch': z.object({ item: gift }),
  }[place];
}

function inValibot([, field]: Field, place: Place): Emitter {
  const item = v.object({ id: v.number(), ...field });
  const tree: v.GenericSchema = v.lazy(() => node);
  const node = v.object({ ...item.entries, children: v.array(tree) });
  const gift = v.object({ kind: v.literal('gift'), note: v.string() });
  const schemas: Record<Place, v.GenericSchema> = {
    nested: v.object({ order: v.object({ item }) }),
    array: v.object({ items: v.array(item) }),
    nullable: v.object({ item: v.nullable(item) }),
    record: v.object({ items: v.record(v.string(), item) }),
    tuple: v.object({ pair: v.tuple([v.string(), item]) }),
    union: v.object({ item: v.union([v.string(), v.object({ note: v.string() }), item]) }),
    discriminated: v.object({
      item: v.variant('kind', [gift, v.object({ ...item.entries, kind: v.literal('book') })]),
    }),
    recursive: v.object({ tree }),
    loose: v.looseObject(item.entries),
    strict: v.strictObject(item.entries),
    'one branch': v.object({ item: gift }),
  };
  return toStandardJsonSchema(schemas[place]);
}

function inArkType([, , field]: Field, place: Place): Emitter {
  const item = { id: 'number', ...field } as const;
  const gift = { kind: '"gift"', note: 'string' };
  if (place === 'recursive')
    return scope({ root: { tree: 'tree' }, tree: { ...item, children: 'tree[]' } }).export().root;
  const definitions = {
    nested: { order: { item } },
    array: { items: [item, '[]'] },
    nullable: { item: [item, '|', 'null'] },
    record: { items: { '[string]': item } },
    tuple: { pair: ['string', item] },
    union: { item: [item, '|', { id: 'string', note: 'string' }] },
    discriminated: { item: [gift, '|', { ...item, kind: '"book"' }] },
    loose: item,
    strict: { ...item, '+': 'reject' },
    'one branch': { item: gift },
  };
  return type.raw(definitions[place]);
}

describe.each([
  ['zod', 'draft-2020-12', inZod],
  ['zod', 'draft-07', inZod],
  ['valibot', 'draft-2020-12', inValibot],
  ['valibot', 'draft-07', inValibot],
  ['ArkType', 'draft-2020-12', inArkType],
  ['ArkType', 'draft-07', inArkType],
])('the policy CONSUMERS with %s in %s', (_library, target, build) => {
  const emit = (field: FieldName, place: Place): unknown =>
    build(FIELDS[field], place)['~standard'].jsonSchema.input({ target });
  const check = (older: unknown, newer: unknown): string[] => differences(parse(older), parse(newer), 'CONSUMERS');

  test.each(Object.keys(PATHS) as (keyof typeof PATHS)[])('names the changed field: %s', (place) => {
    const schemas = new Map((Object.keys(FIELDS) as FieldName[]).map((field) => [field, emit(field, place)]));
    for (const schema of schemas.values()) expect(rejection(schema)).toBeUndefined();
    const branch = place === 'discriminated' ? ' (where "kind" is "book")' : '';
    for (const [older, newer, ...changes] of CHANGES)
      expect(check(schemas.get(older), schemas.get(newer))).toEqual(
        changes.map((change) => change && `${PATHS[place]} ${change}${branch}`),
      );
    const format = expect.stringContaining(`${PATHS[place]} changed its format from "email" to none`);
    expect(check(schemas.get('email'), schemas.get('string'))).toEqual(['', format]);
  });

  test('reports an optional addition to a strict object', () => {
    expect(check(emit('absent', 'strict'), emit('optional', 'strict'))).toEqual([
      '',
      'sku is new, and the older schema rejects unknown properties',
    ]);
  });

  test('reports a new branch by its discriminator', () => {
    expect(check(emit('string', 'one branch'), emit('string', 'discriminated'))).toEqual([
      '',
      'item.kind has the new value "book"',
    ]);
  });
});
