import type { LeaderEpoch, Offset, ProducerId, Timestamp } from '@moldau/core';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import * as header from './batch-header.ts';
import { ByteReader } from './byte-reader.ts';
import { checkBatch } from './check-batch.ts';
import type { Compression } from './compression.ts';
import { type DecodedRecord, decodeBatch } from './decode-batch.ts';
import { encodeBatch } from './encode-batch.ts';
import {
  filterRecords,
  keyBytes,
  type RecordVisitor,
  scanKeys,
  scanKeysInSlices,
  withoutRecords,
} from './filter-records.ts';

const codecs: Compression[] = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
const record = fc.record({
  timestamp: fc.integer({ min: -1, max: 2 ** 41 }).map((time) => time as Timestamp),
  key: fc.option(fc.uint8Array({ maxLength: 200 }).map((bytes) => Buffer.from(bytes))),
  value: fc.option(fc.uint8Array({ maxLength: 200 }).map((bytes) => Buffer.from(bytes))),
  headers: fc.array(fc.tuple(fc.string(), fc.option(fc.uint8Array().map((bytes) => Buffer.from(bytes))))),
});
const batches = fc.record({
  records: fc.array(record, { minLength: 1, maxLength: 20 }),
  compression: fc.constantFrom(...codecs),
  timestampType: fc.constantFrom('create' as const, 'append' as const),
  transactional: fc.boolean(),
});
const place = {
  baseOffset: 7000 as Offset,
  leaderEpoch: 3 as LeaderEpoch,
  producerId: 4 as ProducerId,
  producerEpoch: 5,
  baseSequence: 6,
};

test('a filtered batch keeps the chosen records and its other header fields', async () => {
  await fc.assert(
    fc.property(batches, fc.array(fc.boolean()), fc.option(fc.nat(2 ** 41)), (content, choice, time) => {
      const batch = encodeBatch({ ...place, ...content });
      const keep = ({ offset }: { offset: Offset }) => choice[offset - place.baseOffset] ?? true;
      const deleteHorizon = (time ?? undefined) as Timestamp | undefined;
      const filtered = filterRecords(batch, 0, (offset) => keep({ offset }), deleteHorizon);
      expect(checkBatch(filtered, 0, filtered.length)).toBeUndefined();
      expect(decodeBatch(filtered)).toEqual(decodeBatch(batch).filter(keep));
      expect(header.deleteHorizonOf(filtered)).toBe(deleteHorizon);
      const { nextOffset, maxTimestamp, lastSequenceOf, producerIdOf, producerEpochOf, leaderEpochOf } = header;
      for (const field of [header.baseOffset, nextOffset, lastSequenceOf, producerIdOf, producerEpochOf])
        expect(field(filtered)).toBe(field(batch));
      const times = decodeBatch(filtered).map(({ timestamp }) => timestamp);
      expect(maxTimestamp(filtered)).toBe(times.length === 0 ? maxTimestamp(batch) : Math.max(...times));
      expect([leaderEpochOf(filtered), header.isTransactional(filtered)]).toEqual([3, content.transactional]);
    }),
  );
});

test('the bytes are unchanged if all records are kept, and the delete horizon can be postponed', () => {
  const batch = encodeBatch({ ...place, records: [{ timestamp: 9 as Timestamp, key: Buffer.from('k'), value: null }] });
  expect(filterRecords(batch, 0, () => true)).toEqual(batch);
  const later = filterRecords(
    filterRecords(batch, 0, () => true, 9 as Timestamp),
    0,
    () => true,
    50 as Timestamp,
  );
  expect(header.deleteHorizonOf(later)).toBe(50);
  expect(decodeBatch(later)).toEqual(decodeBatch(batch));
});

test('withoutRecords returns the same bytes as a filter that keeps nothing', async () => {
  await fc.assert(
    fc.property(batches, (content) => {
      const bytes = Buffer.concat([Buffer.alloc(3), encodeBatch({ ...place, ...content })]);
      expect(withoutRecords(bytes, 3)).toEqual(filterRecords(bytes, 3, () => false));
    }),
  );
});

test('scanKeysInSlices reports what scanKeys reports, and pauses between its slices', async () => {
  await fc.assert(
    fc.asyncProperty(batches, fc.integer({ min: 1, max: 21 }), async (content, sliceRecords) => {
      const batch = encodeBatch({ ...place, ...content });
      const into =
        (found: unknown[]): RecordVisitor<void> =>
        (offset, key, hasValue) =>
          found.push([offset, keyBytes(key)?.toString('hex'), hasValue]);
      const whole: unknown[] = [];
      scanKeys(batch, 0, into(whole));
      const sliced: unknown[] = [];
      await scanKeysInSlices(batch, 0, into(sliced), { sliceRecords, pause: async () => void sliced.push('pause') });
      expect(sliced).toEqual(whole.flatMap((each, i) => (i > 0 && i % sliceRecords === 0 ? ['pause', each] : [each])));
    }),
  );
});

test('scanKeys reports each key with the offset of its record', async () => {
  await fc.assert(
    fc.property(batches, (content) => {
      const batch = encodeBatch({ ...place, ...content });
      const found: Pick<DecodedRecord, 'offset' | 'key'>[] = [];
      scanKeys(batch, 0, (offset, key, hasValue) =>
        found.push({ offset, key: keyBytes(key), ...(hasValue ? {} : { value: null }) }),
      );
      const wanted = decodeBatch(batch).map(({ offset, key, value }) => ({ offset, key, ...(value ? {} : { value }) }));
      expect(found).toEqual(wanted);
    }),
  );
});

test.each([
  [1_700_000_000_001, Number.MAX_SAFE_INTEGER],
  [Number.MAX_SAFE_INTEGER - 2, 1_700_000_000_000],
  [2 - Number.MAX_SAFE_INTEGER, 1_700_000_000_000],
  [2 ** 60, 1_700_000_000_001],
])('the timestamp %d stays exact beside the delete horizon %d', (time, horizon) => {
  const batch = encodeBatch({ records: [{ timestamp: time as Timestamp, value: null }] });
  const stamped = filterRecords(batch, 0, () => true, horizon as Timestamp);
  const reader = new ByteReader(stamped, header.HEADER_BYTES);
  reader.varint();
  reader.int8();
  expect(BigInt(horizon) + reader.bigVarlong()).toBe(BigInt(time));
  expect(header.maxTimestamp(stamped)).toBe(time);
});
