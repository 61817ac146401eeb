import { type Offset, type Timestamp, unpooledCopy } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import type { ConsumerRecord } from '../record.ts';
import { RecordBuffer } from './record-buffer.ts';
import { copyRecords } from './record-memory.ts';

const VALUES = ['x'.repeat(100_000), 'a', 'b'];

function decoded(compression: 'none' | 'gzip' | 'snappy' | 'lz4' | 'zstd'): ConsumerRecord[] {
  const given = VALUES.map((value) => ({ value: Buffer.from(value), timestamp: 1 as Timestamp }));
  const buffer = new RecordBuffer({ topic: 'web', partition: 0 });
  buffer.add(unpooledCopy(encodeBatch({ records: given, compression })));
  const records: ConsumerRecord[] = [];
  buffer.take(0 as Offset, Infinity, records);
  return records;
}

function expectUntransferable(records: readonly ConsumerRecord[]): void {
  const memory = records[0]!.value!.buffer as ArrayBuffer;
  expect(() => structuredClone(memory, { transfer: [memory] })).toThrow(/transfer/);
  expect(() => memory.transfer()).toThrow(/not detachable/);
  expect(records.map(({ value }) => String(value))).toEqual(VALUES);
}

test.each(['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const)(
  'a transfer of one value throws instead of emptying the other records, with compression %s',
  (compression) => expectUntransferable(decoded(compression)),
);

test('a transfer also throws for records that were copied out of their batch', () => {
  expectUntransferable(copyRecords(decoded('none')));
});
