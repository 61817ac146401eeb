import type { Timestamp } from '@moldau/core';
import { expect, it } from 'vitest';
import { Field, HEADER_BYTES } from './batch-header.ts';
import { decodeBatch } from './decode-batch.ts';
import { encodeBatch } from './encode-batch.ts';
import { filterRecords, withTimeDelta } from './filter-records.ts';
import { exactTimestamps } from './wide-timestamps.ts';

const MILLISECONDS = 1_799_563_691_123n;
const NANOSECONDS = 1_799_563_691_123_456_789n;

/** A batch whose first record has a timestamp in nanoseconds, and whose second has one in milliseconds. */
function mixedBatch(): Buffer {
  const record = { key: Buffer.from('k'), value: null, timestamp: 0 as Timestamp };
  const plain = encodeBatch({ records: [record, record] });
  const second = (HEADER_BYTES + plain.length) / 2;
  const moved = withTimeDelta(plain.subarray(second), MILLISECONDS - NANOSECONDS);
  const batch = Buffer.concat([plain.subarray(0, second), moved]);
  batch.writeInt32BE(batch.length - Field.leaderEpoch, Field.batchLength);
  batch.writeBigInt64BE(NANOSECONDS, Field.baseTimestamp);
  batch.writeBigInt64BE(NANOSECONDS, Field.maxTimestamp);
  return batch;
}

it('decodes a timestamp far below the first one with no more than a rounding error', () => {
  expect(exactTimestamps(mixedBatch())).toEqual([NANOSECONDS, MILLISECONDS]);
  expect(Math.abs(decodeBatch(mixedBatch())[1]!.timestamp - Number(MILLISECONDS))).toBeLessThan(1024);
});

it('keeps the timestamps when compaction sets a delete horizon', () => {
  const compacted = filterRecords(mixedBatch(), 0, () => true, 5000 as Timestamp);
  expect(exactTimestamps(compacted)).toEqual([NANOSECONDS, MILLISECONDS]);
});
