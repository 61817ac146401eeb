import { Buffer } from 'node:buffer'; // The global `Buffer` is a getter, which is slower.
import type { LeaderEpoch, Offset, ProducerId, Timestamp } from '@moldau/core';
import { Attribute, Field, HEADER_BYTES, sealBatch } from './batch-header.ts';
import { ByteWriter, varlongBytes } from './byte-writer.ts';
import { type Compression, codeOfCompression, compress } from './compression.ts';
import { writeInt64 } from './int64.ts';

/** Strings are encoded as UTF-8. */
type Content = string | Uint8Array | null;

export interface RecordContent {
  readonly key?: Content;
  /** A null value is a tombstone. */
  readonly value: Content;
  readonly headers?: readonly (readonly [key: string, value: Content])[];
}

/** The batch header fields that cannot be derived from the records. */
export interface BatchFields {
  readonly baseOffset?: Offset;
  readonly leaderEpoch?: LeaderEpoch;
  readonly compression?: Compression;
  readonly producerId?: ProducerId;
  readonly producerEpoch?: number;
  readonly baseSequence?: number;
  readonly transactional?: boolean;
  readonly control?: boolean;
  /** With 'append' (LogAppendTime), all records have the batch's maximum timestamp. */
  readonly timestampType?: 'create' | 'append';
  /**
   * Defaults to the last record's delta. Pass the original value if compaction has removed the batch's last records.
   */
  readonly lastOffsetDelta?: number;
  /** When compaction may remove the batch's tombstones (KIP-534). It must equal the base timestamp, which stores it. */
  readonly deleteHorizon?: Timestamp;
}

/** The allocator that a `BatchBuilder` uses. */
export interface BatchMemory {
  /** Returns a buffer of at least this size, with arbitrary contents. */
  take(bytes: number): Buffer;
  /** Takes back a buffer from `take` that is no longer in use. */
  giveBack(memory: Buffer): void;
}

const defaultMemory: BatchMemory = { take: (bytes) => Buffer.allocUnsafe(bytes), giveBack() {} };

/** Builds one v2 record batch, encoding each record as it is added. */
export class BatchBuilder {
  readonly #baseTimestamp: number;
  readonly #source: BatchMemory;
  #memory: Buffer;
  #writer: ByteWriter;
  #count = 0;
  #lastOffsetDelta = 0;
  #maxTimestamp = -1;
  /** Whether `seal` has returned the builder's own memory, which the caller may still be reading. */
  #isLent = false;

  /** `bytes` is the expected size of the batch. Growing beyond it costs a copy. */
  constructor(baseTimestamp: number, bytes: number, source = defaultMemory) {
    this.#baseTimestamp = baseTimestamp;
    this.#source = source;
    this.#memory = source.take(Math.max(bytes, HEADER_BYTES));
    this.#writer = new ByteWriter(this.#memory);
    this.#writer.skip(HEADER_BYTES);
  }

  /** Copies the record into the batch. Offset deltas must increase, and may have gaps. */
  add(record: RecordContent, timestamp: Timestamp, offsetDelta: number): void {
    const { key, value, headers } = record;
    const timestampDelta = timestamp - this.#baseTimestamp;
    const keyLength = lengthOf(key);
    const valueLength = lengthOf(value);
    const bytes = bodyBytes(timestampDelta, offsetDelta, keyLength, valueLength, headers);
    const end = this.#writer.position + fieldBytes(bytes);
    if (end > this.#memory.length) this.#grow(end);
    const writer = this.#writer;
    writer.varint(bytes);
    writer.int8(0);
    writer.varlong(timestampDelta);
    writer.varint(offsetDelta);
    writeField(writer, key, keyLength);
    writeField(writer, value, valueLength);
    writer.varint(headers?.length ?? 0);
    if (headers !== undefined) writeHeaders(writer, headers);
    this.#count++;
    this.#lastOffsetDelta = offsetDelta;
    this.#maxTimestamp = Math.max(this.#maxTimestamp, timestamp);
  }

  /** Returns the batch with its header and checksum. Sealing again with other fields leaves this result unchanged. */
  seal(fields: BatchFields): Buffer {
    const batch = this.#compress(fields.compression ?? 'none');
    writeInt64(batch, fields.baseOffset ?? 0, Field.baseOffset);
    batch.writeInt32BE(batch.length - Field.leaderEpoch, Field.batchLength);
    batch.writeInt32BE(fields.leaderEpoch ?? -1, Field.leaderEpoch);
    batch.writeInt8(2, Field.magic);
    batch.writeInt16BE(attributes(fields), Field.attributes);
    batch.writeInt32BE(fields.lastOffsetDelta ?? this.#lastOffsetDelta, Field.lastOffsetDelta);
    writeInt64(batch, this.#baseTimestamp, Field.baseTimestamp);
    writeInt64(batch, this.#maxTimestamp, Field.maxTimestamp);
    writeInt64(batch, fields.producerId ?? -1, Field.producerId);
    batch.writeInt16BE(fields.producerEpoch ?? -1, Field.producerEpoch);
    batch.writeInt32BE(fields.baseSequence ?? -1, Field.baseSequence);
    batch.writeInt32BE(this.#count, Field.recordCount);
    sealBatch(batch, 0);
    return batch;
  }

  /** Frees the memory. Afterward, neither the builder nor the result of `seal` may be used. */
  release(): void {
    this.#source.giveBack(this.#memory);
  }

  #grow(bytes: number): void {
    const written = this.#writer.finish();
    const larger = this.#source.take(Math.max(bytes, 2 * this.#memory.length));
    this.#writer = new ByteWriter(larger);
    this.#writer.bytes(written);
    if (!this.#isLent) this.#source.giveBack(this.#memory);
    this.#memory = larger;
  }

  /** Returns space for the header, followed by the records, compressed if requested. */
  #compress(compression: Compression): Buffer {
    const plain = this.#writer.finish();
    if (compression !== 'none')
      return Buffer.concat([plain.subarray(0, HEADER_BYTES), compress(compression, plain.subarray(HEADER_BYTES))]);
    if (this.#isLent) return Buffer.from(plain);
    this.#isLent = true;
    return plain;
  }
}

/** The number of bytes that `BatchBuilder.add` writes for the record. */
export function recordBytes(record: RecordContent, timestampDelta: number, offsetDelta: number): number {
  const { key, value, headers } = record;
  return fieldBytes(bodyBytes(timestampDelta, offsetDelta, lengthOf(key), lengthOf(value), headers));
}

/** The size of a record without its length prefix: attributes, deltas, key, value and headers. */
function bodyBytes(
  timestampDelta: number,
  offsetDelta: number,
  keyLength: number,
  valueLength: number,
  headers: RecordContent['headers'],
): number {
  let bytes = 1 + varlongBytes(timestampDelta) + varlongBytes(offsetDelta) + varlongBytes(headers?.length ?? 0);
  if (headers !== undefined)
    for (const [name, content] of headers) bytes += fieldBytes(lengthOf(name)) + fieldBytes(lengthOf(content));
  return bytes + fieldBytes(keyLength) + fieldBytes(valueLength);
}

/** The length in bytes, or -1 for null. */
function lengthOf(content: Content | undefined): number {
  return typeof content === 'string' ? Buffer.byteLength(content) : (content?.length ?? -1);
}

function fieldBytes(length: number): number {
  return varlongBytes(length) + Math.max(length, 0);
}

function writeField(writer: ByteWriter, content: Content | undefined, length: number): void {
  writer.varint(length);
  if (typeof content === 'string') writer.text(content, length);
  else if (content) writer.bytes(content);
}

function writeHeaders(writer: ByteWriter, headers: NonNullable<RecordContent['headers']>): void {
  for (const [name, content] of headers) {
    writeField(writer, name, lengthOf(name));
    writeField(writer, content, lengthOf(content));
  }
}

function attributes(fields: BatchFields): number {
  return (
    codeOfCompression(fields.compression ?? 'none') |
    (fields.timestampType === 'append' ? Attribute.logAppendTime : 0) |
    (fields.transactional ? Attribute.transactional : 0) |
    (fields.control ? Attribute.control : 0) |
    (fields.deleteHorizon === undefined ? 0 : Attribute.deleteHorizon)
  );
}
