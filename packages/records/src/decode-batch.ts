import type { Offset, Timestamp } from '@moldau/core';
import { baseOffset, baseTimestamp, hasLogAppendTime, maxTimestamp, recordCountOf } from './batch-header.ts';
import { BufferView } from './buffer-view.ts';
import type { ByteReader } from './byte-reader.ts';
import { type DecodeOptions, decompressRecords } from './decompress-records.ts';

/** Keys, values and headers are views of the batch or its decompressed copy. Copy those that must outlive it. */
export interface DecodedRecord {
  readonly offset: Offset;
  readonly timestamp: Timestamp;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: (readonly [key: string, value: Buffer | null])[];
}

const HEADER_BYTES_MIN = 2;
const ATTRIBUTES_BYTES = 1;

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
    return length < 0 ? null : new BufferView(memory, byteOffset + reader.take(length), length);
  };
}
