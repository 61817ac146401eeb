import type { ConsumerRecord } from '@moldau/client';
import type { Offset, Timestamp } from '@moldau/core';
import { expect, test } from 'vitest';
import { recordTemplate } from './record-template.ts';
import { valueLines } from './value-lines.ts';

const record: ConsumerRecord = {
  topic: 'web',
  partition: 1,
  offset: 42 as Offset,
  timestamp: 1000 as Timestamp,
  leaderEpoch: 0,
  key: null,
  value: Buffer.from([0xff, 0x41]),
  headers: [['a', Buffer.from('b')]],
};

test('a template names fields as kcat does and makes one line', () => {
  const line = (template: string) => recordTemplate(template)(record).toString('latin1');
  expect(line('%t-%p@%o %k|%K|%S\\t%h %%')).toBe('web-1@42 |-1|2\ta=b %\n');
  expect(line('%s')).toBe('\xffA\n');
  expect(line('%s\\n')).toBe('\xffA\n');
  expect(() => recordTemplate('%q')).toThrow('unknown field %q');
});

test('values are printed unchanged, each followed by a newline', () => {
  expect(valueLines([record, { ...record, value: null }, record]).toString('latin1')).toBe('\xffA\n\n\xffA\n');
});
