import { decodedJson } from '@moldau/console/worker';
import { expect, test } from 'vitest';
import { avroDecoder } from './avro-decoder.ts';

function shown(schema: unknown, hex: string, logicalTypes = false, references: readonly unknown[] = []): string {
  const dependencies = references.map((each, index) => ({ name: `reference-${index}`, schema: JSON.stringify(each) }));
  const decode = avroDecoder({ schema: JSON.stringify(schema), dependencies });
  return decodedJson(decode(Buffer.from(hex, 'hex'), logicalTypes));
}

const record = (name: string | undefined, type: unknown) => ({ type: 'record', name, fields: [{ name: 'a', type }] });
const color = { type: 'enum', name: 'Color', symbols: ['RED'] };
const date = { type: 'int', logicalType: 'date' };

test.each<[unknown[], string, string]>([
  [['null', 'string'], '020261', '"a"'],
  [['int', 'long'], '02feffffffffffffffff01', '9223372036854775807'],
  [['null', 'int', 'double'], '0202', '{"int":1}'],
  [['null', 'int', 'double'], '00', 'null'],
  [['string', color], '0200', '{"Color":"RED"}'],
  [[record('x.R', 'int'), record('y.R', 'boolean')], '0201', '{"y.R":{"a":true}}'],
])('a value of the union %j names its branch only if two branches look alike (%#)', (union, hex, json) => {
  expect(shown(union, hex)).toBe(json);
});

test('a branch with a logical type looks like no other, once it is converted', () => {
  expect(shown([date, 'double'], '0002')).toBe('{"int":1}');
  expect(shown([date, 'double'], '0002', true)).toBe('"1970-01-02"');
  expect(shown([date, 'float', 'double'], '0002', true)).toBe('{"int":"1970-01-02"}');
});

test('types may lack a name, as in the schemas that avsc infers', () => {
  const union = ['string', color, { ...color, name: undefined }];
  const schema = { ...record(undefined, record(undefined, union)), namespace: 'shop' };
  expect(shown(schema, '0200')).toBe('{"a":{"a":{"shop.Color":"RED"}}}');
  expect(shown(schema, '0400')).toBe('{"a":{"a":{"enum":"RED"}}}');
});

test('a field may have a name outside ASCII', () => {
  expect(shown({ type: 'record', name: 'R', fields: [{ name: 'größe', type: 'int' }] }, '02')).toBe('{"größe":1}');
});

test('a schema may be larger and deeper than the built-in registry allows', () => {
  expect(shown({ ...record('R', 'int'), doc: 'x'.repeat(2 ** 21) }, '02')).toBe('{"a":1}');
  const deep = Array.from({ length: 50 }).reduce((type, _, level) => record(`R${level}`, type), 'int');
  expect(shown(deep, '02')).toBe(`${'{"a":'.repeat(50)}1${'}'.repeat(50)}`);
});

test('references of several names may lead to one schema', () => {
  expect(shown(record('R', 'Color'), '00', false, [color, color])).toBe('{"a":"RED"}');
});

test.each([{ default: 'none' }, { aliases: null }])('the invalid attribute %j does not prevent decoding', (invalid) => {
  const fields = [{ name: 'a', type: 'int', ...invalid }];
  expect(shown({ type: 'record', name: 'R', fields }, '02')).toBe('{"a":1}');
});

test.each([
  ['string', '0461', 'the data is truncated or corrupt'],
  ['int', '0202', "the data is longer than its writer's schema allows"],
  [{ type: 'array', items: 'null' }, 'feffffff0f00', 'the data announces more items than it can contain'],
])('%j does not fit %s', (schema, hex, reason) => {
  expect(() => shown(schema, hex)).toThrow(`the value does not fit the schema: ${reason}`);
});
