import { Errors, MoldauError, type Timestamp } from '@moldau/core';
import { baseTimestamp, compressionOf, recordCountOf } from './batch-header.ts';
import { type ByteReader, readVarlong, VARLONG_BYTES_MAX } from './byte-reader.ts';
import { type DecodeOptions, storedRecords, withRecords } from './decompress-records.ts';
import { lz4FrameSize } from './lz4.ts';
import { scratch } from './scratch/scratch-buffer.ts';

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
  const count = recordCountOf(batch, at);
  const firstTime = baseTimestamp(batch, at);
  if (compressionOf(batch, at) === 'none') return walk(storedRecords(batch, at), count, firstTime);
  try {
    return withRecords(batch, at, options, (records) => {
      // The scratch decoder declines every lz4 block that Kafka might reject, so its output needs no second pass.
      if (compressionOf(batch, at) === 'lz4' && records.buffer !== scratch) {
        const frame = storedRecords(batch, at);
        lz4FrameSize(frame.bytes(frame.remaining), records.remaining, true);
      }
      return walk(records, count, firstTime);
    });
  } catch (cause) {
    if (!(cause instanceof MoldauError) || cause.code !== Errors.CORRUPT_MESSAGE) throw cause;
    // The checksum is valid, so a retry would send the same bytes.
    throw new MoldauError('INVALID_RECORD', `${compressionOf(batch, at)} data cannot be decompressed`, { cause });
  }
}

/**
 * Validates and summarizes uncompressed records. This runs on every append, so it allocates nothing per record.
 * Varints are zigzag-encoded: the lowest bit is the sign.
 *
 * A malformed record can make it read beyond `end`, where other batches lie. Such a read always leaves the position
 * beyond the record's end, and that is checked first, so those bytes affect neither the result nor the message.
 */
function walk({ buffer: bytes, position, end }: ByteReader, count: number, firstTime: number): RecordSummary {
  let newest = NO_TIMESTAMP;
  let oldest = Number.POSITIVE_INFINITY;
  let withoutKey = 0;
  let next = position;
  for (let index = 0; index < count; index++) {
    const length = readVarint(bytes, next);
    next = skipVarint(bytes, next);
    const recordEnd = next + length;
    if (length < 0 || recordEnd > end) fail(index, 'extends past the end of the batch');

    const timeAt = next + 1; // Skip the record's attributes, which are unused.
    next = timeAt;
    while (next < recordEnd && bytes[next]! >= 0x80) next++;
    if (++next - timeAt > VARLONG_BYTES_MAX) fail(index, 'has a malformed timestamp');
    const time =
      firstTime + (next - timeAt < VARINT_BYTES_MAX ? readVarint(bytes, timeAt) : readVarlong(bytes, timeAt, next));
    if (time > newest) newest = time;
    if (time < oldest && time !== NO_TIMESTAMP) oldest = time;

    const delta = readVarint(bytes, next);
    next = skipVarint(bytes, next);
    if (delta !== index && next <= recordEnd) fail(index, 'has an offset delta other than its index');
    if ((bytes[next]! & 1) === 1) withoutKey++; // A negative length means null.
    next = skipBytes(bytes, skipBytes(bytes, next));
    next = bytes[next] === 0 ? next + 1 : skipHeaders(bytes, next, recordEnd);
    if (next !== recordEnd) fail(index, 'does not match its declared length');
  }
  if (next !== end) throw new MoldauError('INVALID_RECORD', `${end - next} bytes follow the last record of the batch`);
  return { newest: newest as Timestamp, oldest: oldest as Timestamp, withoutKey };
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
  if (bytes[at]! < 0x80) return at + 1;
  for (let last = at + 1; last < at + VARINT_BYTES_MAX; last++) if (bytes[last]! < 0x80) return last + 1;
  return INVALID_POSITION;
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
