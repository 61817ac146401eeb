import { Errors, MoldauError, type Timestamp } from '@moldau/core';
import { baseTimestamp, batchBytes, compressionOf, HEADER_BYTES, recordCountOf } from './batch-header.ts';
import { type DecodeOptions, decompressRecords } from './decode-batch.ts';

export interface RecordSummary {
  /** The correct maximum timestamp for the header. It is -1 if all timestamps are missing or negative. */
  readonly newest: Timestamp;
  /** The lowest timestamp, or infinity if no record has one. */
  readonly oldest: Timestamp;
  readonly withoutKey: number;
}

const NO_TIMESTAMP = -1;
const HEADER_LENGTHS_BYTES_MIN = 2;
const VARINT_BYTES_MAX = 5;
/**
 * A position beyond the end of any batch. The skip functions return it for malformed data, so the length check fails.
 */
const INVALID_POSITION = 2 ** 30;

/**
 * Checks every length in a batch's records, as a consumer would follow them, and summarizes the records. Throws
 * INVALID_RECORD if they cannot be parsed, or if their offset deltas are not 0, 1, 2 and so on.
 */
export function summarizeRecords(batch: Buffer, at = 0, options: DecodeOptions = {}): RecordSummary {
  const isCompressed = compressionOf(batch, at) !== 'none';
  const records = isCompressed
    ? decompressProduced(batch, at, options)
    : batch.subarray(at + HEADER_BYTES, at + batchBytes(batch, at));
  return walk(records, recordCountOf(batch, at), baseTimestamp(batch, at));
}

/**
 * Validates and summarizes uncompressed records. This runs on every append, so it allocates nothing per record and
 * decodes lengths and timestamps inline. Varints are zigzag-encoded: the lowest bit is the sign.
 */
function walk(bytes: Buffer, count: number, firstTime: number): RecordSummary {
  const end = bytes.length;
  let newest = NO_TIMESTAMP;
  let oldest = Number.POSITIVE_INFINITY;
  let withoutKey = 0;
  let next = 0;
  for (let index = 0; index < count; index++) {
    let byte = bytes[next++]!;
    let value = byte & 0x7f;
    for (let shift = 7; byte >= 0x80 && shift < 35; shift += 7) {
      byte = bytes[next++]!;
      value |= (byte & 0x7f) << shift;
    }
    const recordEnd = next + (value >>> 1);
    if (byte >= 0x80 || (value & 1) === 1 || recordEnd > end) fail(index, 'extends past the end of the batch');

    byte = bytes[++next]!; // Skip the record's attributes, which are unused.
    let time = byte & 0x7f;
    for (let factor = 128; byte >= 0x80 && factor < 2 ** 70; factor *= 128) {
      byte = bytes[++next]!;
      time += (byte & 0x7f) * factor;
    }
    if (byte >= 0x80) fail(index, 'has a malformed timestamp');
    time = firstTime + (time % 2 === 0 ? time / 2 : -(time + 1) / 2);
    if (time > newest) newest = time;
    if (time < oldest && time !== NO_TIMESTAMP) oldest = time;

    if (readVarint(bytes, ++next) !== index) fail(index, 'has an offset delta other than its index');
    next = skipVarint(bytes, next);
    if ((bytes[next]! & 1) === 1) withoutKey++; // A negative length means null.
    next = skipBytes(bytes, skipBytes(bytes, next));
    next = bytes[next] === 0 ? next + 1 : skipHeaders(bytes, next, recordEnd);
    if (next !== recordEnd) fail(index, 'does not match its declared length');
  }
  if (next !== end) throw new MoldauError('INVALID_RECORD', `${end - next} bytes follow the last record of the batch`);
  return { newest: newest as Timestamp, oldest: oldest as Timestamp, withoutKey };
}

/** Reports bad compressed data as INVALID_RECORD. The checksum is valid, so a retry would send the same bytes. */
function decompressProduced(batch: Buffer, at: number, options: DecodeOptions): Buffer {
  try {
    return decompressRecords(batch, at, options).buffer;
  } catch (cause) {
    if (!(cause instanceof MoldauError) || cause.code !== Errors.CORRUPT_MESSAGE) throw cause;
    throw new MoldauError('INVALID_RECORD', `${compressionOf(batch, at)} data cannot be decompressed`, { cause });
  }
}

function fail(index: number, what: string): never {
  throw new MoldauError('INVALID_RECORD', `record ${index} of the batch ${what}`);
}

// The skip functions return the position after the field.

function skipHeaders(bytes: Buffer, at: number, recordEnd: number): number {
  const count = readVarint(bytes, at);
  let next = skipVarint(bytes, at);
  if (count < 0 || count > (recordEnd - next) / HEADER_LENGTHS_BYTES_MIN) return INVALID_POSITION;
  for (let left = count; left > 0; left--) {
    if (readVarint(bytes, next) < 0) return INVALID_POSITION; // A header key must not be null.
    next = skipBytes(bytes, skipBytes(bytes, next));
  }
  return next;
}

/** Skips a length prefix and its bytes. A negative length means null. */
function skipBytes(bytes: Buffer, at: number): number {
  const length = readVarint(bytes, at);
  const next = skipVarint(bytes, at);
  return length < 0 ? next : next + length;
}

function skipVarint(bytes: Buffer, at: number): number {
  let last = at;
  while (bytes[last]! >= 0x80) last++;
  return last - at < VARINT_BYTES_MAX ? last + 1 : INVALID_POSITION;
}

function readVarint(bytes: Buffer, at: number): number {
  let byte = bytes[at]!;
  let value = byte & 0x7f;
  for (let shift = 7; byte >= 0x80 && shift < 35; shift += 7) {
    byte = bytes[++at]!;
    value |= (byte & 0x7f) << shift;
  }
  return (value >>> 1) ^ -(value & 1);
}
