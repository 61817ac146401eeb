import { maxOf, type Offset, type Timestamp, type Yield } from '@moldau/core';
import {
  Attribute,
  attributesOf,
  baseTimestamp,
  batchBytes,
  compressionOf,
  deleteHorizonOf,
  Field,
  FRAME_BYTES,
  HEADER_BYTES,
  hasLogAppendTime,
  recordCountOf,
  sealBatch,
} from './batch-header.ts';
import { ByteReader, VARLONG_BYTES_MAX } from './byte-reader.ts';
import { ByteWriter, varlongBytes } from './byte-writer.ts';
import { compress } from './compression.ts';
import { type DecodeOptions, decompressRecords, withRecords } from './decompress-records.ts';
import { writeInt64 } from './int64.ts';
import { recordOffsets } from './record-offsets.ts';

/** The position of a record's key in a larger buffer. A view for each key would cost as much as parsing the record. */
export interface RecordKey {
  readonly bytes: Buffer;
  start: number;
  end: number;
}

/** Receives what compaction needs of a record. The key and its bytes are valid only during the call. */
export type RecordVisitor<Result> = (offset: Offset, key: RecordKey | null, hasValue: boolean) => Result;

/** Returns a view of the key. */
export function keyBytes(key: RecordKey | null): Buffer | null {
  return key === null ? null : key.bytes.subarray(key.start, key.end);
}

/** Visits the key of each record. Throws only a MoldauError, for malformed records. */
export function scanKeys(batch: Buffer, at: number, visit: RecordVisitor<void>, options: DecodeOptions = {}): void {
  const offsetOf = recordOffsets(batch, at);
  withRecords(batch, at, options, (reader) => visitRecords(reader, recordCountOf(batch, at), offsetOf, visit));
}

/** Like `scanKeys`, but calls `pause` after every `sliceRecords` records. It allocates a buffer for a compressed batch. */
export async function scanKeysInSlices(
  batch: Buffer,
  at: number,
  visit: RecordVisitor<void>,
  { sliceRecords, pause }: { readonly sliceRecords: number; readonly pause: Yield },
): Promise<void> {
  const offsetOf = recordOffsets(batch, at);
  const reader = decompressRecords(batch, at, {});
  for (let left = recordCountOf(batch, at); left > 0; left -= sliceRecords) {
    visitRecords(reader, Math.min(left, sliceRecords), offsetOf, visit);
    if (left > sliceRecords) await pause();
  }
}

/**
 * Returns the batch with only the records that `keep` accepts. If nothing changes, the result is a view of the input.
 * Otherwise it is a copy with the same offsets, epochs and producer, and with the maximum timestamp of the remaining
 * records, if any. `deleteHorizon` is written into the header (KIP-534). Throws like `scanKeys`.
 */
export function filterRecords(
  batch: Buffer,
  at: number,
  keep: RecordVisitor<boolean>,
  deleteHorizon?: Timestamp,
  options: DecodeOptions = {},
): Buffer {
  return withRecords(batch, at, options, (reader) => filter(batch, at, reader, keep, deleteHorizon));
}

/** Returns what `filterRecords` returns if it keeps no record, but does not decompress or parse the records. */
export function withoutRecords(batch: Buffer, at: number): Buffer {
  return join(Buffer.from(batch.subarray(at, at + HEADER_BYTES)), [], undefined);
}

function filter(
  batch: Buffer,
  at: number,
  reader: ByteReader,
  keep: RecordVisitor<boolean>,
  deleteHorizon: Timestamp | undefined,
): Buffer {
  const offsetOf = recordOffsets(batch, at);
  const count = recordCountOf(batch, at);
  const key = { bytes: reader.buffer, start: 0, end: 0 };
  const kept: Buffer[] = [];
  for (let left = count; left > 0; left--) {
    const start = reader.position;
    if (visitRecord(reader, key, offsetOf, keep)) kept.push(reader.buffer.subarray(start, reader.position));
  }
  const firstTime = baseTimestamp(batch, at);
  const isSame = deleteHorizon === undefined || deleteHorizon === deleteHorizonOf(batch, at);
  if (kept.length === count && isSame) return batch.subarray(at, at + batchBytes(batch, at));
  const shift = isSame ? 0n : batch.readBigInt64BE(at + Field.baseTimestamp) - BigInt(deleteHorizon);
  const records = isSame ? kept : kept.map((record) => withTimeDelta(record, shift));
  const header = Buffer.from(batch.subarray(at, at + HEADER_BYTES));
  if (kept.length > 0 && !hasLogAppendTime(batch, at))
    writeInt64(header, firstTime + maxOf(kept.map(timeDelta)), Field.maxTimestamp);
  return join(header, records, deleteHorizon);
}

function visitRecords(
  reader: ByteReader,
  count: number,
  offsetOf: (delta: number) => Offset,
  visit: RecordVisitor<void>,
): void {
  const key = { bytes: reader.buffer, start: 0, end: 0 };
  for (let left = count; left > 0; left--) visitRecord(reader, key, offsetOf, visit);
}

/** Visits one record and advances the reader to the next. */
function visitRecord<Result>(
  reader: ByteReader,
  key: RecordKey,
  offsetOf: (delta: number) => Offset,
  visit: RecordVisitor<Result>,
): Result {
  const length = reader.varint();
  const end = reader.position + length;
  reader.take(1);
  reader.varlong();
  const offset = offsetOf(reader.varint());
  const keyLength = reader.varint();
  key.start = reader.take(Math.max(keyLength, 0));
  key.end = reader.position;
  const hasValue = reader.varint() >= 0;
  reader.take(end - reader.position);
  return visit(offset, keyLength < 0 ? null : key, hasValue);
}

function timeDelta(record: Buffer): number {
  const reader = new ByteReader(record);
  reader.varint();
  reader.int8();
  return reader.varlong();
}

/**
 * Re-encodes a record's timestamp delta after the base timestamp of its batch has changed. A mirror copies any 64-bit
 * timestamp, and the difference of two smaller ones may exceed 2^53 too, so a number could not hold the delta.
 */
export function withTimeDelta(record: Buffer, shift: bigint): Buffer {
  const reader = new ByteReader(record);
  reader.varint();
  const head = new ByteWriter(1 + VARLONG_BYTES_MAX);
  head.int8(reader.int8());
  head.bigVarlong(reader.bigVarlong() + shift);
  const bytes = head.position + reader.remaining;
  const writer = new ByteWriter(varlongBytes(bytes) + bytes);
  writer.varint(bytes);
  writer.bytes(head.finish());
  writer.bytes(record.subarray(reader.position));
  return writer.finish();
}

function join(header: Buffer, records: readonly Buffer[], deleteHorizon: Timestamp | undefined): Buffer {
  let attributes = attributesOf(header);
  if (records.length === 0) attributes &= ~Attribute.codec; // Some clients cannot decompress an empty batch.
  if (deleteHorizon !== undefined) {
    attributes |= Attribute.deleteHorizon;
    writeInt64(header, deleteHorizon, Field.baseTimestamp);
  }
  header.writeInt16BE(attributes, Field.attributes);
  const body = Buffer.concat(records);
  const compressed = records.length === 0 ? body : compress(compressionOf(header)!, body);
  header.writeInt32BE(HEADER_BYTES + compressed.length - FRAME_BYTES, Field.batchLength);
  header.writeInt32BE(records.length, Field.recordCount);
  const joined = Buffer.concat([header, compressed]);
  sealBatch(joined, 0);
  return joined;
}
