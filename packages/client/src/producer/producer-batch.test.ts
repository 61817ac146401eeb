import type { Instant, ProducerId, Timestamp } from '@moldau/core';
import { decodeBatch, isTransactional, producerEpochOf } from '@moldau/records';
import { expect, test } from 'vitest';
import type { ProducerRecord } from '../record.ts';
import { BatchPool } from './batch-pool.ts';
import { type PendingRecord, sizeOf } from './pending-record.ts';
import { ProducerBatch } from './producer-batch.ts';

const flushGroup = { open: 0 };
const sequence = { producerId: 7 as ProducerId, epoch: 3, first: 0 };

function taken(fields: Omit<ProducerRecord, 'topic'>, more: Partial<PendingRecord> = {}): PendingRecord {
  const record = { topic: 'web', ...fields };
  const times = { timestamp: 0 as Timestamp, acceptedAt: 0 as Instant };
  return { record, listener: undefined, token: undefined, bytes: sizeOf(record), flushGroup, ...times, ...more };
}

function batchOf([first, ...others]: PendingRecord[], memory = new BatchPool(2 ** 20), keepsRecords = false) {
  const batch = new ProducerBatch(0, first!, { memory, keepsRecords });
  for (const record of others) batch.add(record);
  return batch;
}

test.each([true, false])('a batch carries the transactional flag: %s', (transactional) => {
  const batch = batchOf([taken({ value: 'a' })]);
  batch.setSequence(sequence);
  const encoded = batch.encode('none', transactional);
  expect([isTransactional(encoded), producerEpochOf(encoded)]).toEqual([transactional, 3]);
});

test('bytes that were sent do not change when the batch gets a new sequence', () => {
  const batch = batchOf([taken({ value: 'a' })]);
  batch.setSequence(sequence);
  const first = batch.encode('none', false);
  const before = Buffer.from(first);
  batch.setSequence({ ...sequence, epoch: 4 });
  expect(producerEpochOf(batch.encode('none', false))).toBe(4);
  batch.toRecords();
  expect(first).toEqual(before);
});

test.each([
  [1, 'b'],
  [2, 'a'],
])('the memory of a batch that was acknowledged after %i attempts finally holds %s', (attempts, letter) => {
  const pool = new BatchPool(2 ** 20);
  const batch = batchOf([taken({ value: 'a'.repeat(8000) })], pool);
  const sent = batch.encode('none', false);
  batch.attempts = attempts;
  batch.releaseMemory();
  batchOf([taken({ value: 'b'.repeat(8000) })], pool);
  expect(String(decodeBatch(sent)[0]!.value)).toBe(letter.repeat(8000));
});

test('toRecords restores the content, timestamp, partition and listener of each record', () => {
  const listener = () => {};
  const at = (ms: number) => ({ timestamp: ms as Timestamp, acceptedAt: ms as Instant });
  const blank = { key: null, value: null, headers: [] };
  const records = [
    taken({ key: Buffer.from('k'), value: Buffer.from('ü'), headers: [['ä', Buffer.from('h')]] }),
    taken({ ...blank, partition: 2 }),
    taken(blank, { listener, token: 'one' }),
    taken(blank, { listener, token: 'two' }),
    taken(blank, { timestamp: -1 as Timestamp }),
    taken(blank, at(5)),
    taken(blank, { listener, token: 'three', ...at(5) }),
  ];
  expect(batchOf(records).toRecords()).toEqual(records);
  const halves = batchOf(records).split();
  expect(halves.map(({ ordinal }) => ordinal)).toEqual([0, 3]);
  expect(halves.flatMap((half) => half.toRecords())).toEqual(records);
});

test('a custom partitioner sees the original record object again', () => {
  const records = [taken({ key: 'k', value: 'a' }), taken({ key: 'k', value: 'b' })];
  const [, second] = batchOf(records, undefined, true).split();
  expect(second!.toRecords()[0]!.record).toBe(records[1]!.record);
});
