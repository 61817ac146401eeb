import type { ConsumerRecord } from '@moldau/client';
import type { Offset, Timestamp } from '@moldau/core';
import { expect, test } from 'vitest';
import { formatJsonRecord, parseJsonRecord as parseAt } from './json-record.ts';

const parseJsonRecord = (line: string) => parseAt(line, Date.now());
const binary = Buffer.from([0xff, 0x00, 0xc3]);

function record(fields: Partial<ConsumerRecord>): ConsumerRecord {
  const place = { topic: 'web', partition: 2, offset: 7 as Offset, timestamp: 1000 as Timestamp, leaderEpoch: 3 };
  return { ...place, key: null, value: null, headers: [], ...fields };
}

test('formats UTF-8 as text, other bytes as base64, and null as null', () => {
  const line = formatJsonRecord(record({ value: Buffer.from('é "x"\n'), headers: [['h', binary]] }));
  expect(JSON.parse(line)).toEqual({
    topic: 'web',
    partition: 2,
    offset: 7,
    timestamp: 1000,
    key: null,
    value: 'é "x"\n',
    headers: [['h', { base64: '/wDD' }]],
    leaderEpoch: 3,
  });
});

test('a line read back gives every byte', () => {
  const values = [null, Buffer.alloc(0), Buffer.from('\ufeffBOM \u2028 \0'), binary, Buffer.from('{"base64":"AA=="}')];
  for (const value of values) {
    const copy = parseJsonRecord(formatJsonRecord(record({ key: value, value, headers: [['', value]] })));
    const bytes = (field: string | Buffer | null | undefined) => (field == null ? field : Buffer.from(field));
    expect(bytes(copy.value)).toEqual(value);
    expect(bytes(copy.key)).toEqual(value);
    expect(bytes(copy.headers?.[0]?.[1])).toEqual(value);
    expect(copy).toMatchObject({ partition: 2, timestamp: 1000 });
  }
});

test('explains why a line is invalid', () => {
  const reason = (line: string) => expect(() => parseJsonRecord(line));
  reason('{').toThrow('not JSON');
  reason('[]').toThrow('not a JSON object');
  reason('{"value":5}').toThrow("the record's value is neither text");
  reason('{"value":"","headers":{"a":"b"}}').toThrow('headers: write them as');
  reason('{"value":"","headers":[{"a":"b"}]}').toThrow('headers: write them as');
  reason('{"value":"","timestamp":"now"}').toThrow("the record's timestamp is not a whole number");
  reason('{"user":7}').toThrow('unknown field "user"; a record is');
  reason('{"value":"\\ud83d"}').toThrow('value: contains an unpaired surrogate');
  reason('{"key":"k"}').toThrow('the field "value" is missing (it may be null)');
});

test('what kcat -J prints is read back', () => {
  const place = { topic: 'web', partition: 0, offset: 7, tstype: 'create', ts: 1_700_000_000_000, broker: 1 };
  const read = (fields: object) => parseJsonRecord(JSON.stringify({ ...place, key: 'k', payload: 'v', ...fields }));
  const record = { key: 'k', value: 'v', partition: 0, timestamp: 1_700_000_000_000, headers: [] };
  const headers = [
    ['a', '1'],
    ['a', '2'],
    ['b', null],
  ];
  expect(read({})).toEqual(record);
  expect(read({ headers: ['a', '1', 'a', '2', 'b', null] })).toEqual({ ...record, headers });
  expect(read({ headers: { a: ['1', '2'], b: [null] } })).toEqual({ ...record, headers });
  expect(read({ tstype: 'unknown', ts: 0 })).not.toHaveProperty('timestamp');
  expect(read({ payload: null })).toMatchObject({ value: null });
  expect(() => parseJsonRecord('{"payload":"v"}')).toThrow('unknown field "payload"');
});

test('a time may be a date, and is never in seconds', () => {
  const timestamp = (value: unknown) => parseJsonRecord(JSON.stringify({ value: '', timestamp: value })).timestamp;
  expect(timestamp('2026-03-01T00:00')).toBe(Date.UTC(2026, 2));
  expect(() => timestamp('2026-02-30')).toThrow('timestamp: 2026-02 has 28 days');
  expect(() => timestamp(1_700_000_000)).toThrow('timestamp: not in ms');
});

test.each(['!!', 'aGVsbG8*d29ybGQ'])('%s is not taken for base64', (base64) => {
  expect(() => parseJsonRecord(JSON.stringify({ value: { base64 } }))).toThrow('value: not base64');
  expect(parseJsonRecord('{"value":{"base64":"aGk"}}').value).toEqual(Buffer.from('hi'));
});
