import { MoldauError } from '@moldau/core';
import { batchBytes, compressionOf, HEADER_BYTES, recordCountOf } from './batch-header.ts';
import { ByteReader } from './byte-reader.ts';
import { type Compression, decompress, withDecompressed } from './compression.ts';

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

/**
 * Returns a reader over the decompressed records, after checking that there are enough bytes for the declared record
 * count. Its bytes are those of the batch or a new copy, so views of them may be kept. Throws only a MoldauError.
 */
export function decompressRecords(batch: Buffer, at: number, options: DecodeOptions): ByteReader {
  const compression = knownCompression(batch, at);
  const stored = storedRecords(batch, at);
  if (compression === 'none') return checkCount(stored, recordCountOf(batch, at));
  const { maxBytes = DECOMPRESSED_BYTES_MAX, meter } = options;
  if (meter !== undefined) meter.bytes += maxBytes;
  const records = decompress(compression, stored.bytes(stored.remaining), maxBytes);
  if (meter !== undefined) meter.bytes -= maxBytes - records.length;
  return checkCount(new ByteReader(records), recordCountOf(batch, at));
}

/** Like `decompressRecords`, but usually allocates no buffer. The reader's bytes are valid only until `read` returns. */
export function withRecords<Result>(
  batch: Buffer,
  at: number,
  options: DecodeOptions,
  read: (records: ByteReader) => Result,
): Result {
  const compression = knownCompression(batch, at);
  const stored = storedRecords(batch, at);
  const count = recordCountOf(batch, at);
  if (compression === 'none') return read(checkCount(stored, count));
  const { maxBytes = DECOMPRESSED_BYTES_MAX, meter } = options;
  if (meter !== undefined) meter.bytes += maxBytes;
  return withDecompressed(compression, stored, maxBytes, (records) => {
    if (meter !== undefined) meter.bytes -= maxBytes - records.remaining;
    return read(checkCount(records, count));
  });
}

/** Returns a reader over the bytes that follow the batch's header. */
export function storedRecords(batch: Buffer, at: number): ByteReader {
  const start = at + HEADER_BYTES;
  return new ByteReader(batch, start, Math.max(start, Math.min(at + batchBytes(batch, at), batch.length)));
}

function knownCompression(batch: Buffer, at: number): Compression {
  const compression = compressionOf(batch, at);
  if (compression === undefined)
    throw new MoldauError('CORRUPT_MESSAGE', 'cannot decode a batch with an unknown compression codec');
  return compression;
}

function checkCount(records: ByteReader, count: number): ByteReader {
  if (count < 0 || count > records.remaining / RECORD_BYTES_MIN)
    records.fail(`the batch is too short for ${count} records`);
  return records;
}
