import { expect, test } from 'vitest';
import { formatDriver } from '../testing/format-driver.ts';
import { avroFormat } from './avro-format.ts';

const { parse, differences, rejection } = formatDriver('AVRO', avroFormat);
const record = (name: string, ...fields: object[]): object => ({ type: 'record', name, fields });
const holding = (type: unknown, rest: object = {}): object => record('Item', { name: 'sku', type, ...rest });
const color = (...symbols: string[]): object => ({ type: 'enum', name: 'Color', symbols });
const withLong = (value: bigint): string =>
  `{"type": "record", "name": "A", "doc": "a b", "fields": [{"name": "n", "type": "long", "default": ${value}, "x": 1}]}`;

test('the forms keep the largest long, the doc and unknown attributes', () => {
  expect(avroFormat.formsOf(parse(withLong(2n ** 63n - 1n)))).toEqual({
    canonical:
      '{"type":"record","name":"A","doc":"a b","fields":[{"name":"n","type":"long","default":9223372036854775807,"x":1}]}',
    normalized:
      '{"doc":"a b","fields":[{"default":9223372036854775807,"name":"n","type":"long","x":1}],"name":"A","type":"record"}',
  });
});

test('the normalized form has one spelling for names and primitive types', () => {
  const long = record('shop.A', { name: 'next', type: [{ type: 'null' }, 'shop.A'] });
  const short = { ...record('A', { name: 'next', type: ['null', 'A'] }), namespace: 'shop' };
  expect(JSON.parse(avroFormat.formsOf(parse(long)).normalized)).toEqual(short);
});

test('comments are no part of a schema or its references, unless they are inside a string', () => {
  const doc = 'a \\" // b /* c */';
  const commented = `/* "License\n*/ {"type": // one\r"array", "items": /**/ "A", "doc": "${doc}"} // end`;
  const parsed = parse(commented, { A: `// License\n${JSON.stringify(record('A'))}` });
  expect(avroFormat.formsOf(parsed).canonical).toBe(`{"type":"array","items":"A","doc":"${doc}"}`);
});

test.each(['/* ', '"\\', '1/**/'])('a megabyte of %s is rejected in linear time', (piece) => {
  expect(rejection(`"int" ${piece.repeat(1_000_000 / piece.length)}`)).toContain('not valid JSON');
});

test.each([
  withLong(2n ** 63n - 1n),
  withLong(-(2n ** 63n)),
  holding(['null', 'string'], { default: 'a' }),
  holding('double', { default: '0.5' }),
  record('shop-db.2024.Value'),
  { ...holding(color('RED')), namespace: 'shop-db.public.orders' },
  '"string"',
])('accepts %j', (schema) => {
  expect(rejection(schema)).toBeUndefined();
});

test.each([
  ['the field "Item.sku" has the unknown type "toString"', holding('toString')],
  ['needs the name of a type', holding(undefined)],
  ['needs "items"', { type: 'array' }],
  ['needs a "size"', { type: 'fixed', name: 'A', size: -1 }],
  ['contains "int" twice', ['int', { type: 'int' }]],
  ['a union directly inside a union', [['int']]],
  ['"Item" is defined twice', holding(record('Item'))],
])('cannot parse a schema, with the cause: %s', (cause, schema) => {
  expect(() => parse(schema)).toThrow(cause);
});

test.each([
  ['the default 9223372036854775808 of the field "A.n" is not a valid long', withLong(2n ** 63n)],
  ['is not a valid enum Color', holding(color('RED'), { default: 'BLUE' })],
  ['is not a valid double', holding('double', { default: '' })],
  ['"__proto__" is not allowed', holding('int', { name: '__proto__' })],
  ['the name "a-b"', record('shop.a-b')],
  ['the record Item always contains itself', holding('Item')],
])('parses a schema for an import, but rejects it as a new one: %s', (cause, schema) => {
  const parsed = parse(schema);
  expect(() => avroFormat.validate(parsed)).toThrow(cause);
});

test('a default that fits exponentially many branches exhausts the budget', () => {
  const type = record('A', { name: 'a', type: ['A', record('B', { name: 'a', type: ['A', 'B'] })] });
  const value = JSON.parse(`${'{"a":'.repeat(50)}1${'}'.repeat(50)}`);
  expect(rejection(holding(type, { default: value }))).toContain('too many combinations');
});

test.each([
  [holding('int'), holding('long'), '', 'items[].sku changed from int to long'],
  [holding('int'), holding(['null', 'int']), '', 'items[].sku changed from int to null or int'],
  [holding('int'), record('Item'), '', 'items[].sku was removed and had no default'],
  [record('Item'), holding('int'), 'items[].sku is new and has no default', ''],
  [record('Item'), holding('int', { default: 0 }), '', ''],
  [holding('int'), holding('int', { name: 'id', aliases: ['sku'] }), '', 'items[].sku was removed and had no default'],
  [holding(color('A')), holding(color('A', 'B')), '', 'items[].sku has the new value "B"'],
  [holding({ ...color('A'), default: 'A' }), holding(color('A', 'B')), '', ''],
  [record('a.Item'), record('b.Item'), '', ''],
])('names the field behind change %#', (older, newer, backward, forward) => {
  const order = (item: object) =>
    parse(record('Order', { name: 'items', type: { type: 'array', items: ['null', item] } }));
  expect(differences(order(older), order(newer))).toEqual([backward, forward]);
});

test('only CONSUMERS reports a logical type that changes the meaning of a value', () => {
  const [older, newer] = [2, 3].map((scale) =>
    parse(holding({ type: 'bytes', logicalType: 'decimal', precision: 9, scale })),
  );
  expect(differences(older!, newer!)).toEqual(['', '']);
  expect(differences(older!, newer!, 'CONSUMERS')[1]).toContain(
    'sku changed its logical type from "decimal" with scale 2',
  );
});

test('only CONSUMERS reports a branch that is read as one of another namespace, but not a moved one', () => {
  const union = (...names: string[]) => parse(holding(names.map((name) => record(name))));
  const older = union('payments.Created', 'payments.Failed');
  const newer = union('payments.Created', 'payments.Failed', 'refunds.Created');
  expect(differences(older, newer)).toEqual(['', '']);
  expect(differences(older, newer, 'CONSUMERS')).toEqual(['', expect.stringMatching(/now also allows .*Created/)]);
  expect(differences(older, union('billing.Created', 'billing.Failed'), 'CONSUMERS')).toEqual(['', '']);
});

test('references supply named types, and may share a definition', () => {
  const version = (type: object) => parse(holding('Color'), { Color: type, Pen: record('Pen', { name: 'a', type }) });
  expect(differences(version(color('A')), version(color('A', 'B')))).toEqual(['', 'sku has the new value "B"']);
  expect(rejection(holding(color('B')), { Color: color('A') })).toContain('another definition in a reference');
});

test('a verdict that assumed a recursive type to be compatible is withdrawn', () => {
  const version = (type: string) => {
    const a = record('A', { name: 'b', type: record('B', { name: 'a', type: ['null', 'A'] }) }, { name: 'n', type });
    return parse(record('Root', { name: 'first', type: [a, record('other.A')] }, { name: 'second', type: 'B' }));
  };
  expect(differences(version('long'), version('int'))[0]).toBe('second.a.n changed from long to int');
});

test('a field whose aliases match two written fields is ambiguous', () => {
  const older = record('Item', { name: 'sku', type: 'int' }, { name: 'id', type: 'int' });
  const newer = holding('int', { aliases: ['sku', 'id'] });
  expect(differences(parse(older), parse(newer))[0]).toBe('sku matches both "sku" and "id" by its aliases');
});
