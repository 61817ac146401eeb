// Timestamps that a number cannot hold exactly, such as those of a producer that sends nanoseconds. Code that encodes
// stored records again uses these slower functions for them, because it must not change a timestamp.
import { baseTimestamp, Field, hasLogAppendTime, maxTimestamp, recordCountOf, sealBatch } from './batch-header.ts';
import { ByteReader } from './byte-reader.ts';
import { ByteWriter } from './byte-writer.ts';
import { withRecords } from './decompress-records.ts';

/** The difference of two timestamps below this is within the exact range of a varlong. */
const WIDE_FROM = 2 ** 51;

export function isWideTimestamp(timestamp: number): boolean {
  return Math.abs(timestamp) >= WIDE_FROM;
}

/** Reads only the header, which does not show a record with a very negative timestamp. */
export function hasWideTimestamps(batch: Buffer, at = 0): boolean {
  return isWideTimestamp(baseTimestamp(batch, at)) || isWideTimestamp(maxTimestamp(batch, at));
}

/** Returns the timestamp that a consumer sees for each record. Throws only a MoldauError, for malformed records. */
export function exactTimestamps(batch: Buffer): bigint[] {
  const base = batch.readBigInt64BE(Field.baseTimestamp);
  const appendTime = hasLogAppendTime(batch) ? batch.readBigInt64BE(Field.maxTimestamp) : undefined;
  return withRecords(batch, 0, {}, (reader) => {
    const timestamps: bigint[] = [];
    for (let left = recordCountOf(batch); left > 0; left--) {
      const length = reader.varint();
      const end = reader.position + length;
      reader.int8();
      timestamps.push(appendTime ?? BigInt.asIntN(64, base + readVarlong(reader)));
      reader.take(end - reader.position);
    }
    return timestamps;
  });
}

/** Sets the timestamp of a batch whose records all have the delta 0. */
export function stampExactTimestamp(batch: Buffer, timestamp: bigint): void {
  batch.writeBigInt64BE(timestamp, Field.baseTimestamp);
  batch.writeBigInt64BE(timestamp, Field.maxTimestamp);
  sealBatch(batch, 0);
}

/** Returns an encoded record with `shift` added to its timestamp delta. */
export function withExactTimeDelta(record: Buffer, shift: bigint): Buffer {
  const reader = new ByteReader(record);
  reader.varint();
  const head = [reader.int8() & 0xff];
  const delta = BigInt.asIntN(64, readVarlong(reader) + shift);
  let zigZag = (delta << 1n) ^ (delta >> 63n);
  for (; zigZag > 0x7fn; zigZag >>= 7n) head.push(Number(zigZag & 0x7fn) | 0x80);
  head.push(Number(zigZag));
  const rest = record.subarray(reader.position);
  const writer = new ByteWriter(head.length + record.length);
  writer.varint(head.length + rest.length);
  writer.bytes(Uint8Array.from(head));
  writer.bytes(rest);
  return writer.finish();
}

function readVarlong(reader: ByteReader): bigint {
  const start = reader.position;
  reader.varlong();
  let zigZag = 0n;
  for (let at = reader.position - 1; at >= start; at--) zigZag = (zigZag << 7n) | BigInt(reader.buffer[at]! & 0x7f);
  return (zigZag >> 1n) ^ -(zigZag & 1n);
}
