import { MoldauError, type Offset, type Timestamp } from '@moldau/core';
import {
  baseOffset,
  baseTimestamp,
  batchBytes,
  compressionOf,
  HEADER_BYTES,
  hasLogAppendTime,
  maxTimestamp,
  recordCountOf,
} from './batch-header.ts';
import { ByteReader } from './byte-reader.ts';
import { type Compression, decompress } from './compression.ts';

/** Keys, values and headers are views of the batch or its decompressed copy. Copy those that must outlive it. */
export interface DecodedRecord {
  readonly offset: Offset;
  readonly timestamp: Timestamp;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: (readonly [key: string, value: Buffer | null])[];
}

export interface DecodeOptions {
  /** The maximum decompressed size of the records. The default is 64 MiB. */
  readonly maxBytes?: number;
  readonly meter?: DecompressionMeter | undefined;
}

/** Adds up the bytes that batches decompress to. A batch that fails to decompress counts as `maxBytes`. */
export interface DecompressionMeter {
  bytes: number;
}

const DECOMPRESSED_BYTES_MAX = 64 * 1024 * 1024;
const RECORD_BYTES_MIN = 7;
const HEADER_BYTES_MIN = 2;
const ATTRIBUTES_BYTES = 1;

/** The class that `subarray` instantiates. Using it directly skips a lookup that costs as much as creating the view. */
const View = Reflect.get(Buffer, Symbol.species) as new (memory: ArrayBufferLike, at: number, length: number) => Buffer;

/** Creates the caller's representation of a record. */
export type RecordMaker<Made> = (
  offset: Offset,
  timestamp: Timestamp,
  key: Buffer | null,
  value: Buffer | null,
  headers: DecodedRecord['headers'],
) => Made;

const plainRecord: RecordMaker<DecodedRecord> = (offset, timestamp, key, value, headers) => {
  return { timestamp, offset, key, value, headers };
};

/** Decodes the records of a batch that passed `checkBatch`. Throws only a MoldauError, for malformed records. */
export function decodeBatch(batch: Buffer, at = 0, options: DecodeOptions = {}): DecodedRecord[] {
  return decodeRecords(batch, at, plainRecord, options);
}

/** Like `decodeBatch`, but `make` creates each record object. */
export function decodeRecords<Made>(
  batch: Buffer,
  at: number,
  make: RecordMaker<Made>,
  options: DecodeOptions = {},
): Made[] {
  const reader = decompressRecords(batch, at, options);
  const firstOffset = baseOffset(batch, at);
  const firstTimestamp = baseTimestamp(batch, at);
  const appendTime = hasLogAppendTime(batch, at) ? maxTimestamp(batch, at) : undefined;
  const nullableBytes = viewsOf(reader);
  const records: Made[] = [];
  for (let left = recordCountOf(batch, at); left > 0; left--) {
    const length = reader.varint();
    const start = reader.position;
    reader.take(ATTRIBUTES_BYTES);
    const timestamp = (firstTimestamp + reader.varlong()) as Timestamp;
    const offset = (firstOffset + reader.varint()) as Offset;
    const key = nullableBytes();
    const value = nullableBytes();
    const headers = decodeHeaders(reader, nullableBytes);
    if (reader.position !== start + length)
      reader.fail(`a record declares ${length} bytes, but has ${reader.position - start}`);
    records.push(make(offset, appendTime ?? timestamp, key, value, headers));
  }
  if (reader.remaining > 0) reader.fail(`${reader.remaining} bytes after the last record`);
  return records;
}

/**
 * Returns a reader over the decompressed records, after checking that there are enough bytes for the declared record
 * count. Throws like `decodeBatch`.
 */
export function decompressRecords(batch: Buffer, at: number, options: DecodeOptions = {}): ByteReader {
  const compression = compressionOf(batch, at);
  if (compression === undefined)
    throw new MoldauError('CORRUPT_MESSAGE', 'cannot decode a batch with an unknown compression codec');
  const compressed = batch.subarray(at + HEADER_BYTES, at + batchBytes(batch, at));
  const reader = new ByteReader(
    compression === 'none' ? compressed : decompressMetered(compression, compressed, options),
  );
  const count = recordCountOf(batch, at);
  if (count < 0 || count > reader.remaining / RECORD_BYTES_MIN)
    reader.fail(`the batch is too short for ${count} records`);
  return reader;
}

function decompressMetered(compression: Compression, compressed: Buffer, options: DecodeOptions): Buffer {
  const { maxBytes = DECOMPRESSED_BYTES_MAX, meter } = options;
  let records: Buffer | undefined;
  try {
    records = decompress(compression, compressed, maxBytes);
    return records;
  } finally {
    if (meter !== undefined) meter.bytes += records?.length ?? maxBytes;
  }
}

function decodeHeaders(reader: ByteReader, nullableBytes: () => Buffer | null): DecodedRecord['headers'] {
  const count = reader.varint();
  if (count < 0 || count > reader.remaining / HEADER_BYTES_MIN)
    reader.fail(`the record is too short for ${count} headers`);
  const headers: DecodedRecord['headers'] = [];
  for (let i = 0; i < count; i++) headers.push([reader.text(reader.varint()), nullableBytes()]);
  return headers;
}

/** Returns a function that reads a length-prefixed, nullable byte field. */
function viewsOf(reader: ByteReader): () => Buffer | null {
  const { buffer: memory, byteOffset } = reader.buffer;
  return () => {
    const length = reader.varint();
    return length < 0 ? null : new View(memory, byteOffset + reader.take(length), length);
  };
}
