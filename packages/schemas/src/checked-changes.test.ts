// What `moldau schemas check` finds in the schemas that the codecs register.
import { describeDifference, ParsedSchema } from '@moldau/schema-formats';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { avroFormat } from './avro/avro-format.ts';
import { jsonFormat } from './json/json-format.ts';
import { localSource } from './registry-calls.ts';
import type { LocalSchema } from './registry-contract.ts';

const zod = (x: z.ZodType) => jsonFormat(z.object({ x }), {});
const avro = (field: object) => avroFormat({ type: 'record', name: 'R', fields: [{ name: 'x', ...field }] }, []);
const parsed = (schema: LocalSchema) => new ParsedSchema(localSource(schema));
const count = { type: 'int', default: 0 };

test.each<[string, LocalSchema, LocalSchema]>([
  ['to string or number or null', zod(z.coerce.date()), zod(z.coerce.date().nullable())],
  ['from string or integer to string or number', zod(z.coerce.bigint()), zod(z.coerce.date())],
  ['from number to string or number', zod(z.number()), zod(z.coerce.number())],
  ['from string to number', zod(z.string().or(z.undefined())), zod(z.number().or(z.undefined()))],
  ['minimum from 1 to none', zod(z.bigint().positive()), zod(z.bigint())],
  ['minimum from 0 to -9', zod(z.uint64()), zod(z.int64())],
  ['now allows unknown properties', zod(z.strictObject({})), zod(z.looseObject({}))],
  ['now allows unknown properties', zod(z.strictObject({})), zod(z.object({}))],
  ['from string to bytes', avro({ type: 'string' }), avro({ type: 'bytes' })],
  ['x was renamed to "y"', avro(count), avro({ ...count, name: 'y', aliases: ['x'] })],
])('an older consumer is protected: %s', (change, older, newer) => {
  const found = parsed(newer).differencesFrom(parsed(older), { direction: 'forward', policy: 'CONSUMERS' });
  expect(found.map(describeDifference).join()).toContain(change);
});

test('a computed default does not change the schema', () => {
  let next = 0;
  const schema = z.object({ default: z.number().default(() => next++) });
  expect(zod(schema).schema).toBe(zod(schema).schema);
  expect(zod(schema).schema).toContain('"default":{"type":"number"}');
});

test('a part with an id can be a reference', () => {
  const schema = z.object({ currency: z.string().meta({ id: 'Currency' }) }).meta({ id: 'Money' });
  const referring = jsonFormat(z.object({ x: schema }), { references: [{ name: 'money.json', schema }] });
  expect(JSON.parse(referring.schema).definitions.Money).toEqual({ $ref: 'money.json' });
  for (const direction of ['forward', 'backward'] as const)
    expect(parsed(referring).differencesFrom(parsed(zod(schema)), { direction, policy: 'STRICT' })).toEqual([]);
});

test('a new schema cannot have two different references with one name', () => {
  const unit = (...symbols: string[]) => ({ name: 'Unit', schema: { type: 'enum', name: 'Unit', symbols } });
  const list = { name: 'List', schema: { type: 'record', name: 'List', fields: [{ name: 'x', type: 'Unit' }] } };
  const using = (own: ReturnType<typeof unit>) =>
    parsed(avroFormat(['List', 'Unit'], [{ ...list, references: [unit('A')] }, own]));
  expect(() => using(unit('A')).validate()).not.toThrow();
  expect(() => using(unit('B', 'A')).validate()).toThrow("two different schemas as 'Unit'");
});
