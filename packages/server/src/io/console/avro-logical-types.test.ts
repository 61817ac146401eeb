import { decodedJson } from '@moldau/console/worker';
import avro from 'avsc';
import { expect, test } from 'vitest';
import { avroDecoder } from './avro-decoder.ts';
import { filterOf } from './record-filter.ts';

const hex = (digits: string) => Buffer.from(digits, 'hex');
const bytes = (digits: string) => avro.Type.forSchema('bytes').toBuffer(hex(digits));
const decimal = (scale: number, precision = 38) => ({ type: 'bytes', logicalType: 'decimal', precision, scale });
const long = (logicalType: string) => ({ type: 'long', logicalType });
const int = (logicalType: string) => ({ type: 'int', logicalType });
const decode = (schema: unknown, value: Buffer) =>
  avroDecoder({ schema: JSON.stringify(schema), dependencies: [] })(value, true);

function varint(value: bigint): Buffer {
  const out: number[] = [];
  let rest = (value << 1n) ^ (value >> 63n);
  for (; rest > 127n; rest >>= 7n) out.push(Number(rest & 127n) | 128);
  return Buffer.from([...out, Number(rest)]);
}

/** 12345678901234567890.12 at scale 2, which no double holds. */
const LARGE = bytes(1234567890123456789012n.toString(16));
const NOON = 1_772_366_400n;

test.each<[unknown, Buffer, string]>([
  [decimal(2), bytes('04d2'), '12.34'],
  [decimal(2), bytes('ff'), '-0.01'],
  [decimal(2), bytes('03e8'), '10.00'],
  [decimal(2), bytes(''), '0.00'],
  [decimal(2), LARGE, '12345678901234567890.12'],
  [{ type: 'bytes', logicalType: 'decimal', precision: 4 }, bytes('0080'), '128'],
  [{ ...decimal(1, 4), type: 'fixed', name: 'F', size: 2 }, hex('ff85'), '-12.3'],
  [['null', decimal(2)], Buffer.concat([hex('02'), bytes('04d2')]), '12.34'],
  [{ type: 'bytes', logicalType: 'big-decimal' }, bytes('0404d2' + '06'), '1.234'],
  [{ type: 'bytes', logicalType: 'big-decimal' }, bytes('0205' + '03'), '500'],
  [int('date'), varint(20_513n), '"2026-03-01"'],
  [int('date'), varint(-1n), '"1969-12-31"'],
  [int('time-millis'), varint(3_723_004n), '"01:02:03.004"'],
  [long('time-micros'), varint(3_723_000_004n), '"01:02:03.000004"'],
  [long('timestamp-millis'), varint(NOON * 1000n), '"2026-03-01T12:00:00.000Z"'],
  [long('timestamp-micros'), varint(-1n), '"1969-12-31T23:59:59.999999Z"'],
  [long('timestamp-nanos'), varint(NOON * 10n ** 9n + 1n), '"2026-03-01T12:00:00.000000001Z"'],
  [long('local-timestamp-millis'), varint(NOON * 1000n), '"2026-03-01T12:00:00.000"'],
  [['null', long('timestamp-millis')], hex('0200'), '"1970-01-01T00:00:00.000Z"'],
  [
    { type: 'fixed', name: 'U', size: 16, logicalType: 'uuid' },
    hex('0123456789abcdef'.repeat(2)),
    '"01234567-89ab-cdef-0123-456789abcdef"',
  ],
  [
    { type: 'fixed', name: 'D', size: 12, logicalType: 'duration' },
    hex('010000000200000003000000'),
    '{"months":1,"days":2,"milliseconds":3}',
  ],
  // What is out of range, invalid or unknown keeps its underlying type, as the specification demands.
  [long('timestamp-millis'), varint(2n ** 63n - 1n), '9223372036854775807'],
  [int('time-millis'), varint(-1n), '-1'],
  [decimal(5, 2), bytes('04d2'), '{"base64":"BNI="}'],
  [decimal(1e9, 1e9), bytes('04d2'), '{"base64":"BNI="}'],
  [{ type: 'string', logicalType: 'date' }, bytes('61'), '"a"'],
  [long('constructor'), varint(7n), '7'],
])('%j is shown exactly (%#)', (schema, value, json) => {
  expect(decodedJson(decode(schema, value))).toBe(json);
});

test('logical types work with defaults, and as named types', () => {
  const money = { ...decimal(1, 4), type: 'fixed', name: 'Money', size: 2 };
  const fields = [
    { name: 'a', type: money, default: '\0\0' },
    { name: 'b', type: { type: 'array', items: 'Money' }, default: ['\0\0'] },
    { name: 'c', type: long('timestamp-millis'), default: 0 },
    { name: 'd', type: [int('date'), 'null'], default: 0 },
    { name: 'e', type: 'long' },
  ];
  expect(
    decodedJson(decode({ type: 'record', name: 'R', fields }, hex('0001' + '02000200' + '02' + '0002' + '02'))),
  ).toBe('{"a":0.1,"b":[0.2],"c":"1970-01-01T00:00:00.001Z","d":"1970-01-02","e":1}');
});

const value = {
  price: decode(decimal(2), bytes('04d2')),
  large: decode(decimal(2), LARGE),
  at: decode(long('timestamp-micros'), varint(NOON * 1_000_000n + 1n)),
  local: decode(long('local-timestamp-millis'), varint(NOON * 1000n)),
  day: decode(int('date'), varint(20_513n)),
  time: decode(int('time-millis'), varint(3_723_004n)),
};
const matches = (where: string) =>
  filterOf(where)({ key: null, value, headers: new Map(), timestamp: 0n, partition: 0n, offset: 0n });

test.each([
  'value.price > 10 && 13 > value.price && value.price == 12.34 && 12.34 == value.price && value.price != 12.35',
  'value.price >= 12.34 && value.price <= 12.34 && value.price < 1e21 && value.price > 1e-7 && value.price < value.large',
  'value.price * 3 == 37.02 && value.price + 0.01 == 12.35 && 13 - value.price == 0.66 && value.price / 2 == 6.17',
  'value.large > "12345678901234567890.11" && value.large == "12345678901234567890.120"',
  'value.price in [1.5, 12.34] && !(value.price in [12]) && value.price != null && -value.price < 0',
  'double(value.price) == 12.34 && int(value.price) == 12 && string(value.price) == "12.34"',
  'value.at > "2026-03-01T12:00:00Z" && value.at == "2026-03-01T13:00:00.000001+01:00" && value.at > "2026-03-01"',
  'value.at > timestamp("2026-03-01T12:00:00Z") && timestamp(value.at).getFullYear() == 2026 && value.at > value.local',
  'value.day == "2026-03-01" && value.local == "2026-03-01 12:00" && value.time > "01:02" && value.time == "01:02:03.004"',
  'string(value.day).startsWith("2026-03") && value.day in ["2026-03-01"]',
  'value.day in [null, 20513] && value.price in [1, 12.34] && offset in [0] && dyn(1) in [1, 2]',
  // A time is also its stored number.
  'value.at == 1772366400000001 && value.at > 1.7e15 && value.at / 1000000 == 1772366400 && value.at - value.at == 0',
  'value.day in [20513] && int(value.day) == 20513 && value.day % 7 == 3 && 1 + value.day == 20514 && timestamp < value.local',
])('the filter %s matches', (where) => {
  expect(matches(where)).toBe(true);
});

test.each([
  ['value.at > "yesterday"', 'is not a date or time'],
  ['value.at > "2026-02-30"', 'is not a date or time'],
  ['value.price > "ten"', 'is not a decimal number'],
])('the filter %s fails with its cause', (where, message) => {
  expect(() => matches(where)).toThrow(message);
});
