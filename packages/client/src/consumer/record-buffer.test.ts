import type { Offset, ProducerId, Timestamp } from '@moldau/core';
import { AbortedBatches, crc32c, encodeBatch, encodeControlBatch, HEADER_BYTES } from '@moldau/records';
import { expect, test } from 'vitest';
import type { ConsumerRecord } from '../record.ts';
import { RecordBuffer } from './record-buffer.ts';

const CRC_AT = 17;
const ATTRIBUTES_AT = 21;
const LAST_DELTA_AT = 23;
/** Within a short record: after its length, its attributes and its timestamp delta. */
const DELTA_AT = 3;
const GZIP = 1;

test('a batch that cannot be decoded is reported with the next offset, after all earlier records are taken', () => {
  const record = { key: null, value: Buffer.from('water'), headers: [], timestamp: 1 as Timestamp };
  const good = encodeBatch({ records: [record, record] });
  const bad = encodeBatch({ records: [record, record], baseOffset: 2 as Offset });
  bad.writeInt16BE(GZIP, ATTRIBUTES_AT);
  bad.writeUInt32BE(crc32c(bad.subarray(ATTRIBUTES_AT)), CRC_AT);
  const buffer = new RecordBuffer({ topic: 'web', partition: 3 });
  buffer.add(Buffer.concat([good, bad]));
  const take = (position: number) => buffer.take(position as Offset, 10, []);
  expect(take(0)).toBe(2);
  expect(() => take(2)).toThrow(/^web-3 at offset 2 .*; to skip this batch, seek to offset 4$/);
});

test('a record is a plain object with plain Buffers, wherever its batch lies in memory', () => {
  const content = { key: Buffer.from('k'), value: Buffer.from('v'), headers: [['h', Buffer.from('w')] as const] };
  const batch = encodeBatch({ records: Array(2).fill({ ...content, timestamp: 1 }) });
  const received = Buffer.alloc(7 + batch.length);
  batch.copy(received, 7);
  const buffer = new RecordBuffer({ topic: 'web', partition: 3 });
  buffer.add(received.subarray(7));
  const records: ConsumerRecord[] = [];
  buffer.take(0 as Offset, 2, records);
  const expected = [0, 1].map((offset) => ({
    topic: 'web',
    partition: 3,
    offset,
    timestamp: 1,
    leaderEpoch: -1,
    ...content,
  }));
  expect(records).toStrictEqual(expected);
  expect(JSON.stringify(records)).toBe(JSON.stringify(expected));
});

test('keeping a small value does not retain the whole response', () => {
  const value = Buffer.from('water');
  const batch = encodeBatch({ records: [{ key: null, value, headers: [], timestamp: 1 as Timestamp }] });
  const received = Buffer.concat([batch, Buffer.alloc(100_000)]);
  const buffer = new RecordBuffer({ topic: 'web', partition: 3 });
  buffer.add(received.subarray(0, batch.length));
  const records: ConsumerRecord[] = [];
  buffer.take(0 as Offset, 1, records);
  expect(records[0]!.value).toEqual(value);
  expect(records[0]!.value!.buffer.byteLength).toBe(batch.length);
});

test('aborted records and markers are skipped, but earlier and later records of the same producer are not', () => {
  const timestamp = 1 as Timestamp;
  let end = 0;
  const nextPosition = () => ({ baseOffset: end++ as Offset });
  const of = (producerId: number, value: string) => {
    const records = [{ timestamp, value: Buffer.from(value) }];
    return encodeBatch({ ...nextPosition(), records, producerId: producerId as ProducerId, transactional: true });
  };
  const marker = (producerId: number, type: 'abort' | 'commit') =>
    encodeControlBatch({
      ...nextPosition(),
      type,
      coordinatorEpoch: 0,
      timestamp,
      producerId: producerId as ProducerId,
    });
  const plain = (value: string) =>
    encodeBatch({ ...nextPosition(), records: [{ timestamp, value: Buffer.from(value) }] });
  const log = [
    ...[of(1, 'a'), marker(1, 'commit')],
    ...[of(1, 'aborted'), of(2, 'b'), plain('c'), of(1, 'aborted'), marker(1, 'abort')],
    ...[of(1, 'd'), marker(2, 'commit'), marker(1, 'commit')],
  ];
  const read = (from: number) => {
    const buffer = new RecordBuffer({ topic: 'web', partition: 3 });
    buffer.add(Buffer.concat(log.slice(from)), new AbortedBatches([{ producerId: 1, firstOffset: 2 }]));
    const records: ConsumerRecord[] = [];
    expect(buffer.take(from as Offset, 10, records)).toBe(log.length);
    return records.map(({ value }) => String(value));
  };
  expect(read(0)).toEqual(['a', 'b', 'c', 'd']);
  // A fetch that starts within an aborted transaction also lists that transaction.
  expect(read(5)).toEqual(['d']);
  // Batches that are decoded again remain what they were.
  const buffer = new RecordBuffer({ topic: 'web', partition: 3 });
  buffer.add(Buffer.concat(log), new AbortedBatches([{ producerId: 1, firstOffset: 2 }]));
  const records: ConsumerRecord[] = [];
  for (let position = 0 as Offset; !buffer.isEmpty;) {
    buffer.peek(position, 3);
    buffer.dropDecoded();
    position = buffer.take(position, records.length + 1, records);
  }
  expect(records.map(({ value }) => String(value))).toEqual(['a', 'b', 'c', 'd']);
});

/** A batch at offset 0 with one record for each of these offset deltas, followed by a valid batch. */
function withDeltas(deltas: readonly number[], lastDelta: number): RecordBuffer {
  const record = { key: null, value: Buffer.from('x'), headers: [], timestamp: 1 as Timestamp };
  const bad = encodeBatch({ records: deltas.map(() => record) });
  const recordBytes = (bad.length - HEADER_BYTES) / deltas.length;
  for (const [index, delta] of deltas.entries()) bad[HEADER_BYTES + index * recordBytes + DELTA_AT] = 2 * delta;
  bad.writeInt32BE(lastDelta, LAST_DELTA_AT);
  bad.writeUInt32BE(crc32c(bad.subarray(ATTRIBUTES_AT)), CRC_AT);
  const buffer = new RecordBuffer({ topic: 'web', partition: 0 });
  buffer.add(Buffer.concat([bad, encodeBatch({ records: [record], baseOffset: (lastDelta + 1) as Offset })]));
  return buffer;
}

test.each([
  [[60], [0, 1]],
  [
    [0, 0, 0],
    [0, 1, 2, 3],
  ],
])('a batch with the wrong offset deltas %j hides no record', (deltas, offsets) => {
  const records: ConsumerRecord[] = [];
  const position = withDeltas(deltas, deltas.length - 1).take(0 as Offset, 10, records);
  expect([records.map(({ offset }) => offset), position]).toEqual([offsets, offsets.length]);
});

test('a compacted batch with an offset outside of it is reported as corrupt', () => {
  expect(() => withDeltas([0, 60], 4).take(0 as Offset, 10, [])).toThrow(/invalid offset 60.* seek to offset 5$/);
});
