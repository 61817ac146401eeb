import type { SchemaSource } from '@moldau/schema-formats/shapes';
import { expect, test } from 'vitest';
import { changedDefaults, changedLogicalTypes } from './unchecked-fields.ts';

function proto(body: string, imported = ''): SchemaSource {
  const header = 'syntax = "proto2"; package shop;';
  const dependencies = [{ name: 'money.proto', schema: header + imported }];
  return { schemaType: 'PROTOBUF', schema: `${header} import "money.proto"; message M { ${body} }`, dependencies };
}

const scalar = (type: string, value?: string): string =>
  `optional ${type} x = 1${value ? ` [default = ${value}]` : ''};`;
const [EUR_FIRST, USD_FIRST] = ['enum E { EUR = 1; USD = 2; }', 'enum E { USD = 2; EUR = 1; }'];

test.each<[string, string, string[]]>([
  [scalar('string', '"EUR"'), scalar('string', '"USD"'), ['M.x']],
  [scalar('string'), scalar('string', '"0"'), ['M.x']],
  [scalar('bytes'), scalar('bytes', '"\\0"'), ['M.x']],
  [scalar('double'), scalar('double', 'nan'), ['M.x']],
  [EUR_FIRST + scalar('E'), USD_FIRST + scalar('E'), ['M.x']],
  [`message N { ${scalar('bool')} }`, `message N { ${scalar('bool', 'true')} }`, ['M.N.x']],
  [`extensions 1; extend M { ${scalar('int32')} }`, `extensions 1; extend M { ${scalar('int32', '1')} }`, ['M.x']],
  [scalar('int64'), scalar('int64', '0'), []],
  [scalar('double', 'nan'), scalar('double', 'nan'), []],
  [EUR_FIRST + scalar('E'), USD_FIRST + scalar('E', 'EUR'), []],
  [`${EUR_FIRST} repeated E x = 1;`, `${USD_FIRST} repeated E x = 1;`, []],
  ['optional M next = 2;', `optional M next = 2; ${scalar('int32', '1')}`, []],
])('the Protobuf defaults of `%s` and `%s` differ at %j', (one, other, paths) => {
  expect(changedDefaults(proto(one), proto(other))).toEqual(paths);
  expect(changedDefaults(proto(other), proto(one))).toEqual(paths);
});

test('a Protobuf default is followed into an import and through a new name', () => {
  const older = proto('map<string, Money> prices = 1;', 'message Money { optional int32 x = 1 [default = 1]; }');
  const newer = proto('map<string, Price> prices = 1;', 'message Price { optional int32 y = 1 [default = 2]; }');
  expect(changedDefaults(older, newer)).toEqual(['Price.y']);
});

const record = (name: string, ...fields: object[]): object => ({ type: 'record', name, fields });
const money = (name: string, value: string): object => record(name, { name: 'unit', type: 'string', default: value });

function avro(type: unknown): SchemaSource {
  return { schemaType: 'AVRO', schema: JSON.stringify(record('R', { name: 'x', type })), dependencies: [] };
}

test.each<[unknown, unknown, string[]]>([
  [[money('A', 'EUR'), money('B', 'EUR')], [money('A', 'USD'), money('B', 'EUR')], ['x.unit']],
  [[money('a.A', 'EUR'), money('b.A', 'USD')], [money('b.A', 'USD'), money('a.A', 'EUR')], []],
  [
    ['R', { type: 'array', items: money('A', 'EUR') }],
    ['R', { type: 'array', items: money('A', 'USD') }],
    ['x[].unit'],
  ],
  [
    { type: 'enum', name: 'E', symbols: ['A', 'B'], default: 'A' },
    { type: 'enum', name: 'E', symbols: ['A', 'B'], default: 'B' },
    ['E'],
  ],
])('the Avro defaults of %j and %j differ at %j', (older, newer, paths) => {
  expect(changedDefaults(avro(older), avro(newer))).toEqual(paths);
});

const decimal = (precision: number): object => ({ type: 'bytes', logicalType: 'decimal', precision, scale: 2 });
const timestamp = { type: 'long', logicalType: 'timestamp-micros' };
const fixed = { type: 'fixed', name: 'F', size: 16 };
const usedTwice = (type: object): object => record('A', { name: 'a', type }, { name: 'b', type: 'F' });

test.each<[unknown, unknown, string[]]>([
  [decimal(9), 'bytes', ['x']],
  [decimal(18), decimal(4), ['x']],
  [['null', { type: 'map', values: 'long' }], [{ type: 'map', values: timestamp }, 'null'], ['x.*']],
  [['long'], [{ type: 'int', logicalType: 'date' }, 'long'], ['x']],
  [usedTwice(fixed), usedTwice({ ...fixed, logicalType: 'uuid' }), ['x.a', 'x.b']],
  [['int', timestamp, decimal(9)], [decimal(9), timestamp, 'int'], []],
  [{ type: 'bytes', precision: 1 }, 'bytes', []],
])('the logical types of %j and %j differ at %j', (one, other, paths) => {
  expect(changedLogicalTypes(avro(one), avro(other))).toEqual(paths);
  expect(changedLogicalTypes(avro(other), avro(one))).toEqual(paths);
});
