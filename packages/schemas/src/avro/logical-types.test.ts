import { expect, test, vi } from 'vitest';
import { schemaRegistry } from '../io/schema-registry.ts';
import { localSource } from '../registry-calls.ts';
import { avroFormat } from './avro-format.ts';

type Schema = object | string;
const context = { topic: 'orders', part: 'value' as const, headers: [] };
const record = (...fields: object[]) => ({ type: 'record', name: 'R', fields });
/** The value is the field `x`, because a whole schema of bytes has an encoding of its own. */
const formatOf = (type: Schema, logicalTypes: boolean) => avroFormat(record({ name: 'x', type }), [], logicalTypes);
const encode = (type: Schema, x: unknown, logicalTypes = true) =>
  formatOf(type, logicalTypes).encode({ x }, context) as Buffer;
const decode = (writer: object, reader: object, data: Buffer) =>
  avroFormat(reader, [], true).decode(data, context, () => localSource(avroFormat(writer, [])));
/** Writes the underlying value without the option, and reads it with the option. */
const resolve = (writer: Schema, reader: Schema, stored: unknown): unknown =>
  Object(
    decode(record({ name: 'x', type: writer }), record({ name: 'x', type: reader }), encode(writer, stored, false)),
  ).x;

const hex = (digits: string) => Buffer.from(digits, 'hex');
const int = (logicalType: string) => ({ type: 'int', logicalType });
const long = (logicalType: string) => ({ type: 'long', logicalType });
const decimal = (scale: number, precision = 30) => ({ type: 'bytes', logicalType: 'decimal', precision, scale });
const fixed = (size: number, rest: object) => ({ ...rest, type: 'fixed', name: 'F', size });
const instant = (nanos: bigint) => new Temporal.Instant(nanos);
const [millis, micros, nanos] = [long('timestamp-millis'), long('timestamp-micros'), long('timestamp-nanos')];
const bigDecimal = { type: 'bytes', logicalType: 'big-decimal' };
const uuid = fixed(16, { logicalType: 'uuid' });
const LONG_MAX = 2n ** 63n - 1n;

test.each<[Schema, unknown, unknown]>([
  [millis, -1n, new Date(-1)],
  [micros, -1n, instant(-1000n)],
  [nanos, LONG_MAX, instant(LONG_MAX)],
  [long('local-timestamp-millis'), 1n, Temporal.PlainDateTime.from('1970-01-01T00:00:00.001')],
  [long('local-timestamp-nanos'), -1n, Temporal.PlainDateTime.from('1969-12-31T23:59:59.999999999')],
  [int('date'), -719_162, Temporal.PlainDate.from('0001-01-01')],
  [int('time-millis'), 3_723_004, Temporal.PlainTime.from('01:02:03.004')],
  [long('time-micros'), 86_399_999_999n, Temporal.PlainTime.from('23:59:59.999999')],
  [decimal(2), hex('ff'), '-0.01'],
  [decimal(2), hex('00'), '0.00'],
  [decimal(0), hex('0080'), '128'],
  [decimal(0), hex('80'), '-128'],
  [decimal(2), hex('42ed123b0bd8203a14'), '12345678901234567890.12'],
  [fixed(3, decimal(1, 6)), hex('ffff85'), '-12.3'],
  [bigDecimal, hex('0404ce06'), '1.230'],
  [uuid, hex('0123456789abcdef'.repeat(2)), '01234567-89ab-cdef-0123-456789abcdef'],
  [['null', millis], 1n, new Date(1)],
  [
    { type: 'map', values: ['null', decimal(1)] },
    { a: hex('01'), b: null },
    { a: '0.1', b: null },
  ],
  // The converted values decide whether two branches look alike.
  [['string', decimal(1)], hex('01'), { bytes: '0.1' }],
  [['string', decimal(1)], '0.1', { string: '0.1' }],
  [[int('date'), 'double'], { double: 1 }, 1],
  // An unknown or invalid logical type keeps its underlying type.
  [long('constructor'), 1n, 1n],
  [int('timestamp-millis'), 1, 1],
  [decimal(5, 2), hex('01'), hex('01')],
  [fixed(1, decimal(0, 3)), hex('01'), hex('01')],
  [{ type: 'string', logicalType: 'uuid' }, 'A', 'A'],
])('%j converts in both directions (%#)', (type, stored, value) => {
  expect(resolve(type, type, stored)).toStrictEqual(value);
  expect(encode(type, value)).toEqual(encode(type, stored, false));
});

test.each<[Schema, unknown, unknown]>([
  [['null', micros], new Date(1), 1000n],
  [['null', millis], instant(1_000_000n), 1n],
  [int('date'), Temporal.PlainDate.from('1970-01-02').withCalendar('hebrew'), 1],
  [decimal(2), '1', hex('64')],
  [decimal(1, 2), '001.200', hex('0c')],
  [decimal(1), '-0.0', hex('00')],
  [uuid, 'ABCDEFAB-ABCD-ABCD-ABCD-ABCDEFABCDEF', hex('abcdefababcdabcdabcdabcdefabcdef')],
])('a producer of %j may pass another exact form (%#)', (type, value, stored) => {
  expect(encode(type, value)).toEqual(encode(type, stored, false));
});

test.each<[Schema, unknown, string]>([
  [millis, 1n, 'expected a Date or a Temporal.Instant, but got bigint'],
  [['null', millis], 1, 'expected null or a Date or a Temporal.Instant, but got number'],
  [int('date'), new Date(0), 'expected a Temporal.PlainDate, but got date'],
  [millis, new Date(Number.NaN), 'the value is out of the range of timestamp-millis'],
  [nanos, new Date('2263-01-01'), 'the value is out of the range of timestamp-nanos'],
  [micros, instant(-1n), 'the value is more precise than timestamp-micros'],
  [int('time-millis'), Temporal.PlainTime.from('00:00:00.0001'), 'the value is more precise than time-millis'],
  [decimal(2), 0.1, "expected a string such as '12.30', but got number"],
  [decimal(2), '1e3', "expected a string such as '12.30'"],
  [decimal(2), '0.001', 'the value is more precise than a decimal of scale 2'],
  [decimal(2, 4), '-100', 'the value has more than 4 digits'],
  [bigDecimal, '1'.repeat(1001), 'the value has more than 1000 digits'],
  [uuid, 'ab', 'expected a UUID as a string'],
])('a producer of %j rejects a value (%#)', (type, value, message) => {
  expect(() => encode(type, value)).toThrow(expect.objectContaining({ issues: [{ path: ['x'], message }] }));
});

test.each<[Schema, Schema, unknown, unknown]>([
  [millis, micros, 1n, instant(1_000_000n)],
  [['null', micros], ['null', millis], -1000n, new Date(-1)],
  [int('time-millis'), long('time-micros'), 1, Temporal.PlainTime.from('00:00:00.001')],
  [decimal(1), decimal(3), hex('0c'), '1.200'],
  [decimal(2), decimal(1), hex('78'), '1.2'],
  [fixed(2, decimal(2, 4)), fixed(2, decimal(1, 2)), hex('2706'), '99.9'],
  [bigDecimal, decimal(1), hex('020503'), '500.0'],
  [bigDecimal, bigDecimal, hex('020503'), '500'],
  ['int', millis, 1, new Date(1)],
  ['bytes', decimal(1), hex('01'), '0.1'],
  [micros, 'long', 1n, 1n],
])("the writer's %j is read as %j", (writer, reader, stored, value) => {
  expect(resolve(writer, reader, stored)).toStrictEqual(value);
});

test.each<[Schema, Schema, unknown, string]>([
  [micros, millis, 1n, 'more precise than timestamp-millis'],
  [micros, [millis, 'double'], 1n, 'more precise than timestamp-millis'],
  [decimal(2), [decimal(1), 'string'], hex('01'), 'more precise than a decimal of scale 1'],
  [fixed(1, decimal(2, 2)), [fixed(1, decimal(1, 2)), { ...fixed(1, {}), name: 'a.F' }], hex('01'), 'more precise'],
  [millis, millis, LONG_MAX, 'out of the range of timestamp-millis'],
  [int('date'), int('date'), 2 ** 31 - 1, 'out of the range of date'],
  [int('time-millis'), int('time-millis'), 86_400_000, 'out of the range of time-millis'],
  [int('time-millis'), int('time-millis'), -1, 'out of the range of time-millis'],
  [int('date'), millis, 1, "the writer's date cannot be read as timestamp-millis"],
  [long('local-timestamp-millis'), millis, 1n, 'cannot be read as'],
  [long('epoch-seconds'), millis, 1n, 'cannot be read as'],
  [nanos, 'double', 1n, "the writer's timestamp-nanos cannot be read as double"],
  ['string', decimal(1), '1.5', "the writer's string cannot be read as decimal"],
  [decimal(1), 'string', hex('31'), 'cannot be read as'],
  [decimal(1e9, 1e9), decimal(1), hex('01'), 'more than 1000 digits'],
  [decimal(1), decimal(1), Buffer.alloc(2000, 1), 'more than 1000 digits'],
  [bigDecimal, bigDecimal, hex('0201ffffffff0f'), 'more than 1000 digits'],
  [bigDecimal, bigDecimal, hex('0201'), 'truncated'],
])("the writer's %j is not read as %j (%#)", (writer, reader, stored, message) => {
  expect(() => resolve(writer, reader, stored)).toThrow(message);
});

test.each<[Schema, unknown, unknown]>([
  [millis, 1, new Date(1)],
  [[int('date'), 'double'], 1, Temporal.PlainDate.from('1970-01-02')],
  [[decimal(2), 'string'], 'ÿ', { bytes: '-0.01' }],
  [{ type: 'array', items: nanos }, [LONG_MAX], [instant(LONG_MAX)]],
])('a default of %j is in the underlying type', (type, json, x) => {
  const schema = record({ name: 'x', type, default: json });
  expect(decode(record(), schema, Buffer.alloc(0))).toStrictEqual({ x });
  expect(avroFormat(schema, [], true).encode({}, context)).toEqual(encode(type, x));
});

test('a default that no Date can hold is written exactly, and is not read as a later branch', () => {
  const schema = record({ name: 'x', type: [millis, 'double'], default: LONG_MAX });
  expect(avroFormat(schema, [], true).encode({}, context)).toEqual(hex('00feffffffffffffffff01'));
  expect(() => decode(record(), schema, Buffer.alloc(0))).toThrow('out of the range');
});

test('a field that the reader lacks is not converted', () => {
  const type = { type: 'array', items: millis };
  expect(decode(record({ name: 'x', type }), record(), encode(type, [LONG_MAX], false))).toEqual({});
});

test('a decimal that is the whole schema has no length', () => {
  expect(avroFormat(decimal(2), [], true).encode('12.34', context)).toEqual(hex('04d2'));
  expect(decode(decimal(2), decimal(2), hex('04d2'))).toBe('12.34');
});

test('the option is a boolean, and needs Temporal', () => {
  const schemas = schemaRegistry({ url: 'http://127.0.0.1:1' });
  expect(() => schemas.avro(millis, { logicalTypes: true }).encode(1n, context)).toThrow('expected a Date');
  expect(() => schemas.avro(millis, { logicalTypes: 'no' as never })).toThrow('`logicalTypes` is not a boolean');
  vi.stubGlobal('Temporal', undefined);
  expect(() => schemas.avro(millis, { logicalTypes: true })).toThrow('needs Temporal');
  vi.unstubAllGlobals();
});
