import type { Offset, Timestamp } from '@moldau/core';
import {
  type BatchToEncode,
  checkProducedBatch,
  compressionOf,
  decodeBatch,
  encodeBatch,
  exactTimestamps,
  HEADER_BYTES,
  sealBatch,
} from '@moldau/records';
import { expect, it } from 'vitest';
import { convertBatches } from './convert-batches.ts';

const ALL = { from: 0, end: Number.POSITIVE_INFINITY };
const MAX_BYTES = 1_000_000;

function batch(offsets: readonly number[], fields: Partial<BatchToEncode> = {}, valueBytes = 1): Buffer {
  const records = offsets.map((offset) => ({
    offset: offset as Offset,
    timestamp: (1000 + offset) as Timestamp,
    key: Buffer.from(`${offset}`),
    value: Buffer.alloc(valueBytes),
  }));
  return encodeBatch({ records, baseOffset: offsets[0] as Offset, ...fields });
}

/** Returns the keys of each batch, after checking that a broker would accept it. */
function keysOf(converted: ReturnType<typeof convertBatches>): string[] {
  for (const { bytes } of converted) expect(checkProducedBatch(bytes, 0, bytes.length)).toBeUndefined();
  return converted.map(({ bytes }) =>
    decodeBatch(bytes)
      .map(({ key }) => key)
      .join(),
  );
}

it('reuses a large batch, and merges the small ones around it in order', () => {
  const large = batch([2, 3], {}, 40_000);
  const converted = convertBatches([batch([0]), batch([1]), large, batch([5])], ALL, MAX_BYTES);
  expect(keysOf(converted)).toEqual(['0,1', '2,3', '5']);
  expect(converted[1]!.bytes).toBe(large);
});

it('encodes a batch with linked lz4 blocks again, because a broker would reject it', () => {
  const linked = batch([0, 1], { compression: 'lz4' });
  linked.write('4040c0', HEADER_BYTES + 4, 'hex');
  sealBatch(linked, 0);
  expect(keysOf(convertBatches([linked], ALL, MAX_BYTES))).toEqual(['0,1']);
});

it('closes the gaps that compaction left, keeps the codec, and remembers the offsets', () => {
  const converted = convertBatches([batch([4, 5, 9], { compression: 'lz4', lastOffsetDelta: 7 })], ALL, MAX_BYTES);
  expect(keysOf(converted)).toEqual(['4,5,9']);
  expect(compressionOf(converted[0]!.bytes)).toBe('lz4');
  expect(converted[0]!.ranges).toEqual([
    { offset: 4, count: 2 },
    { offset: 9, count: 1 },
  ]);
});

it('leaves out empty batches, and the records outside the range', () => {
  const empty = encodeBatch({ records: [], lastOffsetDelta: 2 });
  expect(keysOf(convertBatches([empty], ALL, MAX_BYTES))).toEqual([]);
  expect(keysOf(convertBatches([batch([3, 4, 5, 6])], { from: 4, end: 6 }, MAX_BYTES))).toEqual(['4,5']);
});

it.each([
  ['the log append time', { timestampType: 'append' }, [1001, 1001]],
  ['a delete horizon', { deleteHorizon: 5000 as Timestamp }, [1000, 1001]],
] as const)('gives the records of a batch with %s the timestamps that a consumer saw', (_, fields, timestamps) => {
  const [converted] = convertBatches([batch([0, 1], fields)], ALL, MAX_BYTES);
  expect(converted!.bytes.readInt16BE(21)).toBe(0);
  expect(decodeBatch(converted!.bytes).map(({ timestamp }) => timestamp)).toEqual(timestamps);
});

it('splits a batch above the limit of the target', () => {
  expect(keysOf(convertBatches([batch([0, 1, 2], {}, 400)], ALL, 1000))).toEqual(['0,1', '2']);
});

it.each([
  ['whole', {}],
  ['after compaction', { lastOffsetDelta: 5 }],
])('keeps a timestamp in nanoseconds, and those around it, in a batch that is %s', (_, fields) => {
  const nanoseconds = 1_799_563_691_123_456_789n;
  const wide = batch([1, 2], fields);
  wide.writeBigInt64BE(nanoseconds, 27);
  wide.writeBigInt64BE(nanoseconds + 1n, 35);
  sealBatch(wide, 0);
  const converted = convertBatches([batch([0]), wide, batch([8]), batch([9])], ALL, MAX_BYTES);
  expect(keysOf(converted).join()).toBe('0,1,2,8,9');
  const timestamps = converted.flatMap(({ bytes }) => exactTimestamps(bytes));
  expect(timestamps).toEqual([1000n, nanoseconds, nanoseconds + 1n, 1008n, 1009n]);
});
