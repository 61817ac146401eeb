import type { Timestamp } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { messages } from '@moldau/rpc';
import { expect, test, vi } from 'vitest';
import { DecodedBatches } from './decoded-batches.ts';
import { readDelivery } from './read-delivery.ts';

const partition = { topic: 'orders', partition: 0 };

function compressed(prefix: string): Buffer {
  const records = [0, 1, 2].map((index) => ({ timestamp: 0 as Timestamp, value: Buffer.from(`${prefix}${index}`) }));
  return encodeBatch({ records, compression: 'gzip' });
}

function read(records: Buffer, offset: number, decoded: DecodedBatches): Buffer {
  const acquired = [messages.client.AcquiredRange.create({ firstOffset: offset, lastOffset: offset })];
  return readDelivery(partition, { acquired, records }, decoded).records[0]!.record.value!;
}

test('a compressed batch is decoded once, and a handler that changes its record does not change the retry', () => {
  const decoded = new DecodedBatches(16 * 1024 * 1024);
  const set = vi.spyOn(decoded, 'set');
  read(compressed('a'), 0, decoded).fill(0);
  expect([0, 1].map((offset) => String(read(compressed('a'), offset, decoded)))).toEqual(['a0', 'a1']);
  expect(set).toHaveBeenCalledTimes(1);
});

test('another batch at the same offsets is not taken for the decoded one', () => {
  const decoded = new DecodedBatches(16 * 1024 * 1024);
  expect(['a', 'b'].map((prefix) => String(read(compressed(prefix), 0, decoded)))).toEqual(['a0', 'b0']);
});

test('the batches of many partitions stay within the memory limit', () => {
  const decoded = new DecodedBatches(16 * 1024 * 1024);
  const record = { ...partition, key: null, value: Buffer.alloc(1024 * 1024), headers: [] } as never;
  const partitions = Array.from({ length: 40 }, () => ({}));
  const header = Buffer.alloc(1);
  for (const each of partitions) decoded.set(each, header, [record]);
  expect(partitions.map((each) => decoded.get(each, header) !== undefined).indexOf(true)).toBe(25);
});
