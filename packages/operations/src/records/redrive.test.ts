import { expect, test } from 'vitest';
import { originOf, redrivenRecord, timesRedriven } from './redrive.ts';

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
