import { expect, test } from 'vitest';
import {
  describeOmission,
  errorTextOf,
  originOf,
  queueOf,
  redrivenRecord,
  timesRedriven,
} from './dead-letter-headers.ts';

const dead = (headers: readonly (readonly [string, string | null])[]) => ({
  key: Buffer.from([0xff, 0]),
  value: null,
  headers: headers.map(([name, value]) => [name, value === null ? null : Buffer.from(value)] as const),
});

test('a redriven record keeps its headers and increments its count', () => {
  const first = dead([
    ['a', '1'],
    ['x-original-topic', 'orders'],
    ['a', null],
    ['x-original-partition', '2'],
  ]);
  const back = redrivenRecord(first, 'orders', 3);
  expect(back).toEqual({
    topic: 'orders',
    partition: 2,
    key: first.key,
    value: null,
    headers: [...first.headers, ['moldau.redriven', '1']],
  });
  const again = dead([
    ['moldau.redriven', '9'],
    ['b', ''],
  ]);
  expect(redrivenRecord(again, 'orders', 3).headers).toEqual([again.headers[1], ['moldau.redriven', '10']]);
});

test('a redriven record is partitioned by key if its partition is gone or the topic differs', () => {
  const record = dead([
    ['x-original-topic', 'orders'],
    ['x-original-partition', '2'],
  ]);
  expect(redrivenRecord(record, 'orders', 2)).not.toHaveProperty('partition');
  expect(redrivenRecord(record, 'repair', 3)).not.toHaveProperty('partition');
});

test('ignores invalid origin and count headers', () => {
  const strange = dead([
    ['x-original-topic', ''],
    ['moldau.redriven', 'often'],
    ['x-original-partition', '-1'],
  ]);
  expect([originOf(strange), timesRedriven(strange)]).toEqual([undefined, 0]);
});

const headersOf = (pairs: Record<string, string>) =>
  Object.entries(pairs).map(([name, value]) => [name, Buffer.from(value)] as const);
const FROM_QUEUE = {
  '__dlq.errors.topic': 'orders',
  '__dlq.errors.partition': '2',
  '__dlq.errors.offset': '7',
  '__dlq.errors.group': 'mail',
};

test("a queue's dead letter returns to its partition, unless a consumer has failed on it since", () => {
  const content = { key: null, value: Buffer.from('tea') };
  const ofConsumer = { 'x-original-topic': 'bills', 'x-original-partition': '0' };
  const letter = { ...content, headers: headersOf({ ...ofConsumer, ...FROM_QUEUE }) };
  expect([originOf(letter), queueOf(letter), redrivenRecord(letter, 'orders', 3).partition]).toEqual([
    'orders',
    'mail',
    2,
  ]);
  const later = { ...content, headers: headersOf({ ...FROM_QUEUE, ...ofConsumer }) };
  expect([originOf(later), queueOf(later), redrivenRecord(later, 'bills', 3).partition]).toEqual([
    'bills',
    undefined,
    0,
  ]);
});

test("a queue's dead letter without a copy is not redriven, because it would arrive as an empty record", () => {
  const headers = headersOf(FROM_QUEUE);
  expect(describeOmission({ key: null, value: null, headers })).toMatch(/no copy.*offset 7 of orders-2/);
  expect(describeOmission({ key: Buffer.from('a'), value: null, headers })).toBeUndefined();
});

test("a queue's dead letter is a copy if its record had only headers", () => {
  const headers = headersOf({ 'moldau.job.id': 'nightly', ...FROM_QUEUE });
  expect(describeOmission({ key: null, value: null, headers })).toBeUndefined();
});

test('the omission of an outbox event names no offset', () => {
  const headers = headersOf({ 'x-original-topic': 'orders', 'x-exception-message': 'too large', 'x-omitted': 'value' });
  expect(describeOmission({ key: null, value: null, headers })).toMatch(/lacks its value$/);
});

test.each([
  ['__connect.errors.topic', '__connect.errors.exception.message'],
  ['kafka_dlt-original-topic', 'kafka_dlt-exception-message'],
])('a letter that ends with %s ignores the headers of an earlier failure', (topic, message) => {
  const earlier = { 'x-original-topic': 'orders', 'x-original-partition': '2', 'x-exception-message': 'old' };
  const letter = dead(Object.entries({ ...earlier, [topic]: 'bills', [message]: 'new' }));
  expect([originOf(letter), errorTextOf(letter)]).toEqual(['bills', 'new']);
  expect(redrivenRecord(letter, 'bills', 3)).not.toHaveProperty('partition');
});
