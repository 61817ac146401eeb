import { expect, test } from 'vitest';
import { localSource } from '../registry-calls.ts';
import { avroFormat } from './avro-format.ts';

type Schema = object | string;
const context = { topic: 'orders', part: 'value' as const, headers: [] };
const formatOf = (schema: Schema) => avroFormat(schema, []);
const encode = (schema: Schema, value: unknown) => formatOf(schema).encode(value, context) as Buffer;
const decode = (writer: Schema, reader: Schema, data: Buffer) =>
  formatOf(reader).decode(data, context, () => localSource(formatOf(writer)));
const record = (name: string, ...fields: object[]) => ({ type: 'record', name, fields });
const array = (items: Schema) => ({ type: 'array', items });
const color = (...symbols: string[]) => ({ type: 'enum', name: 'Color', symbols });
const count = { name: 'count', type: 'int' };
const LONG_MAX = 2n ** 63n - 1n;

test.each<[string, Schema, Schema, unknown, unknown]>([
  ['a namespace with a hyphen', record('shop-db.R', count), record('shop-db.R', count), { count: 1 }, { count: 1 }],
  [
    "a writer's default that only an import may have",
    record('R', { ...count, default: null }),
    record('R', count),
    { count: 1 },
    { count: 1 },
  ],
  [
    'a default of a double that is a string',
    record('R'),
    record('R', { name: 'rate', type: 'double', default: '0.5' }),
    {},
    { rate: 0.5 },
  ],
  ['another namespace', record('a.R', count), record('b.R', count), { count: 1 }, { count: 1 }],
  [
    'aliases',
    record('R', count),
    { ...record('S', { name: 'n', type: 'long', aliases: ['count'] }), aliases: ['R'] },
    { count: 1 },
    { n: 1n },
  ],
  [
    'a removed field',
    record('R', { name: 'x', type: array('string') }, count),
    record('R', count),
    { x: ['a'], count: 1 },
    { count: 1 },
  ],
  [
    'an alias beside a full name',
    { ...color('RED'), name: 'a.Old' },
    { ...color('RED'), name: 'a.New', aliases: ['Old'] },
    'RED',
    'RED',
  ],
  [
    'names that only an import may have',
    record('db-server.R', { ...count, name: 'größe' }),
    record('R'),
    { größe: 1 },
    {},
  ],
  ['half an emoji as valid UTF-8', 'string', 'bytes', '😀'.slice(0, 1), Buffer.from('\uFFFD')],
  ['a long as a double', 'long', ['null', 'double'], 2n ** 60n, 2 ** 60],
  ['the exact branch before a promotion', 'int', ['double', 'int'], 1, { int: 1 }],
  ['bytes as a string', 'bytes', 'string', Buffer.from('é'), 'é'],
  ["an enum's default", color('RED', 'BLUE'), { ...color('RED'), default: 'RED' }, 'BLUE', 'RED'],
  [
    'the second branch of the same name',
    record('R', count),
    [record('a.R', { ...count, type: 'string' }), record('b.R', count)],
    { count: 1 },
    { 'b.R': { count: 1 } },
  ],
])('a reader resolves %s', (_, writer, reader, value, expected) => {
  expect(decode(writer, reader, encode(writer, value))).toStrictEqual(expected);
});

test.each<[Schema, unknown, unknown]>([
  [['null', 'string'], 'none', 'none'],
  [['int', 'long'], 2 ** 40, 2n ** 40n],
  [[{ type: 'fixed', name: 'Pair', size: 2 }, 'string'], 'a', 'a'],
  ['long', LONG_MAX, LONG_MAX],
  ['bytes', 'ÿ', Buffer.of(255)],
  [array(record('Inner', { ...count, default: 3 })), [{}], [{ count: 3 }]],
])('writers and readers apply a default of %j', (type, json, x) => {
  const schema = record('R', { name: 'x', type, default: json });
  expect(decode(record('R'), schema, Buffer.alloc(0))).toEqual({ x });
  expect(decode(schema, schema, encode(schema, {}))).toEqual({ x });
});

test.each<[Schema, unknown]>([
  [{ type: 'long', logicalType: 'timestamp-millis' }, -LONG_MAX - 1n],
  [record('List', { name: 'next', type: ['null', { type: 'List' }] }), { next: { next: null } }],
  [array(['null', 'string', color('RED')]), [null, { string: '' }, { Color: 'RED' }]],
  [{ type: 'map', values: record('R', { ...count, name: '__proto__' }) }, JSON.parse('{"__proto__":{"__proto__":1}}')],
])('a value of %j arrives unchanged', (schema, value) => {
  expect(decode(schema, schema, encode(schema, value))).toStrictEqual(value);
});

test.each<[Schema, unknown, string]>([
  ['int', undefined, 'the field is missing, and has no default'],
  ['int', 2 ** 31, 'the value is not a valid int'],
  ['float', 1e40, 'the value is not a valid float'],
  ['long', 2 ** 60, 'expected a bigint, but got number'],
  ['long', LONG_MAX + 1n, 'the value is not a valid long'],
  [['null', 'long'], new Date(0), 'expected null or long, but got date'],
  [['int', 'double'], 1, "expected { 'int': … } or { 'double': … }, but got number"],
])('a field of %j rejects %s with its path', (type, x, message) => {
  expect(() => encode(array(record('R', { name: 'x', type })), [{ x }])).toThrow(
    expect.objectContaining({ issues: [{ path: [0, 'x'], message }] }),
  );
});

test.each<[Schema, string, string]>([
  [array('null'), 'feffffff0f', 'more items'],
  [array('string'), '0a0261', 'truncated'],
  [array('string'), '0201', 'corrupt'],
  ['long', '80', 'truncated'],
  [['null', 'int'], '04', 'no branch'],
  ['long', 'ffffffffffffffffff7f', 'corrupt'],
  ['int', '8080808010', 'corrupt'],
  [color('RED'), '02', 'no symbol'],
  ['int', '0202', 'longer'],
])('corrupt data of %j is rejected: %s', (schema, hex, message) => {
  expect(() => decode(schema, schema, Buffer.from(hex, 'hex'))).toThrow(message);
});

test.each<[Schema, unknown, string]>([
  [array('boolean'), [true, false], '04010000'],
  [array('int'), [-1, 64, -(2 ** 31)], '06018001ffffffff0f00'],
  ['long', LONG_MAX, 'feffffffffffffffff01'],
  ['float', 1.5, '0000c03f'],
  ['double', -2, '00000000000000c0'],
  ['string', 'é'.repeat(100), `9003${'c3a9'.repeat(100)}`],
  [{ type: 'map', values: 'bytes' }, { a: Buffer.of(255) }, '02026102ff00'],
  [{ type: 'fixed', name: 'Pair', size: 2 }, Buffer.of(1, 2), '0102'],
  [['null', color('ROT', 'GRÜN')], 'GRÜN', '0202'],
])('%j has the encoding of the specification', (schema, value, hex) => {
  expect(encode(schema, value).toString('hex')).toBe(hex);
  expect(decode(schema, schema, Buffer.from(hex, 'hex'))).toStrictEqual(value);
});

test('a block may state its size', () => {
  expect(decode(array('int'), array('int'), Buffer.from('03040204020600', 'hex'))).toEqual([1, 2, 3]);
});

test('integers keep their value on both sides of each power of two', () => {
  const powers = Array.from({ length: 63 }, (_, exponent) => 2n ** BigInt(exponent));
  const longs = powers.flatMap((power) => [power - 1n, power, -power, -power - 1n]);
  const ints = longs.filter((long) => BigInt.asIntN(32, long) === long);
  expect(decode(array('long'), array('long'), encode(array('long'), longs))).toEqual(longs);
  expect(encode(array('int'), ints.map(Number))).toEqual(encode(array('long'), ints));
  expect(decode(array('int'), array('int'), encode(array('long'), ints))).toEqual(ints.map(Number));
});

test('strings of each length keep their last character', () => {
  const strings = ['\x7f', '\x80', '😀'].flatMap((last) => Array.from({ length: 70 }, (_, n) => 'a'.repeat(n) + last));
  const data = encode(array('string'), strings);
  const inUtf8 = strings.map((text) => Buffer.from(text));
  expect(data).toEqual(encode(array('bytes'), inUtf8));
  expect(decode(array('string'), array('string'), data)).toEqual(strings);
});

test("a record has its fields in the reader's order", () => {
  const [a, b, c] = ['a', 'b', 'c'].map((name) => ({ name, type: 'int', default: 0 }));
  const value = decode(record('R', c!, b!), record('R', a!, b!, c!), Buffer.from('0204', 'hex'));
  expect(JSON.stringify(value)).toBe('{"a":0,"b":2,"c":1}');
});

test('neither a later value, a failed one nor a getter that encodes changes the bytes of a value', () => {
  const schema = record('R', { name: 'first', type: 'int' }, count);
  const data = encode(schema, {
    first: 1,
    get count() {
      return encode('string', 'ab').length;
    },
  });
  expect(() => encode(schema, { first: 5 })).toThrow('missing');
  expect(encode(schema, { first: 2, count: 2 }).toString('hex')).toBe('0404');
  expect(data.toString('hex')).toBe('0206');
});

test('the text of a schema may have comments, which the registry does not get', () => {
  expect(formatOf('/* License */\n{"type":"array","items":"int"} // end').schema).toBe(
    '{"type":"array","items":"int"}',
  );
});

const TOO_DEEP = { message: 'the value is nested more than 1,000 levels deep', issues: [{ path: [] }] };
const list = record('List', { name: 'next', type: ['null', 'List'] });
const listBytes = (depth: number) => Buffer.from(`${'02'.repeat(depth - 1)}00`, 'hex');

test.each<[string, Schema, number, (inner: unknown) => unknown]>([
  ['an optional field', list, 1000, (next) => ({ next })],
  [
    'a union whose branches share a name',
    record('List', { name: 'next', type: ['null', 'List', { ...record('Other'), aliases: ['List'] }] }),
    1000,
    (next) => ({ next: next && { List: next } }),
  ],
  ['an array', record('Tree', { name: 'all', type: array('Tree') }), 500, (tree) => ({ all: tree ? [tree] : [] })],
  [
    'a map',
    record('Tree', { name: 'all', type: { type: 'map', values: 'Tree' } }),
    500,
    (tree) => ({ all: tree ? { tree } : {} }),
  ],
])('a value that is nested through %s is written and read up to the limit', (_, schema, records, wrap) => {
  const deepest = Array.from({ length: records }).reduce(wrap, null);
  expect(JSON.stringify(decode(schema, schema, encode(schema, deepest)))).toBe(JSON.stringify(deepest));
  expect(() => encode(schema, wrap(deepest))).toThrow(expect.objectContaining({ message: TOO_DEEP.message }));
});

test('a value beyond the limit is read for as long as the stack lasts', async () => {
  expect(decode(list, list, listBytes(1500))).toHaveProperty('next');
  await expect(async () => decode(list, list, listBytes(100_000))).rejects.toMatchObject(TOO_DEEP);
});

test('a value that contains itself is too deep, and leaves the writer usable', async () => {
  const ring: { next?: object } = {};
  ring.next = ring;
  await expect(async () => encode(list, ring)).rejects.toMatchObject(TOO_DEEP);
  expect(encode(list, { next: null })).toEqual(listBytes(1));
});
