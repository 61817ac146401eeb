import { Buffer } from 'node:buffer'; // the global one is a getter
import type { LeaderEpoch, Offset, ProducerId, Timestamp } from '@moldau/core';
import { Attribute, Field, HEADER_BYTES, sealBatch } from './batch-header.ts';
import { ByteWriter, varlongBytes } from './byte-writer.ts';
import { type Compression, codeOfCompression, compress } from './compression.ts';
import { writeInt64 } from './int64.ts';

/** Strings travel as UTF-8. */
type Content = string | Uint8Array | null;

export interface RecordContent {
  readonly key?: Content;
  /** Null is a tombstone. */
  readonly value: Content;
  readonly headers?: readonly (readonly [key: string, value: Content])[];
}

/** What the header of a batch says that its records do not. */
export interface BatchFields {
  readonly baseOffset?: Offset;
  readonly leaderEpoch?: LeaderEpoch;
  readonly compression?: Compression;
  readonly producerId?: ProducerId;
  readonly producerEpoch?: number;
  readonly baseSequence?: number;
  readonly transactional?: boolean;
  readonly control?: boolean;
  /** 'append': all records have the time of the newest of them. */
  readonly timestampType?: 'create' | 'append';
  /** Of the batch before compaction, where its last records are gone. */
  readonly lastOffsetDelta?: number;
  /** See `deleteHorizonOf`. It has to be the base timestamp. */
  readonly deleteHorizon?: Timestamp;
}

/** Where a builder gets its memory. */
export interface BatchMemory {
  /** At least so many bytes, of any content. */
  take(bytes: number): Buffer;
  /** What `take` answered, and nobody reads any more. */
  giveBack(memory: Buffer): void;
}

const ordinaryMemory: BatchMemory = { take: (bytes) => Buffer.allocUnsafe(bytes), giveBack() {} };

/** Writes one record batch of format v2, each record as it comes. */
export class BatchBuilder {
  readonly #baseTimestamp: number;
  readonly #source: BatchMemory;
  #memory: Buffer;
  #writer: ByteWriter;
  #count = 0;
  #lastOffsetDelta = 0;
  #maxTimestamp = -1;
  /** `seal` has answered the memory itself, and somebody may still read it. */
  #isLent = false;

  /** `bytes` are what the whole batch is expected to take. It grows beyond them by a copy. */
  constructor(baseTimestamp: number, bytes: number, source = ordinaryMemory) {
    this.#baseTimestamp = baseTimestamp;
    this.#source = source;
    this.#memory = source.take(Math.max(bytes, HEADER_BYTES));
    this.#writer = new ByteWriter(this.#memory);
    this.#writer.skip(HEADER_BYTES);
  }

  /** Copies the record. Offsets rise; gaps are legal. */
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

  /** The batch in one buffer, with its checksum. It may be sealed again with other fields: that leaves this one as it is. */
  seal(fields: BatchFields): Buffer {
    const batch = this.#pack(fields.compression ?? 'none');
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

  /** Gives its memory back: nobody may use the builder any more, nor what `seal` has answered. */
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

  /** Room for the header, then the records as they travel. */
  #pack(compression: Compression): Buffer {
    const plain = this.#writer.finish();
    if (compression !== 'none')
      return Buffer.concat([plain.subarray(0, HEADER_BYTES), compress(compression, plain.subarray(HEADER_BYTES))]);
    if (this.#isLent) return Buffer.from(plain);
    this.#isLent = true;
    return plain;
  }
}

/** What `add` writes. */
export function recordBytes(record: RecordContent, timestampDelta: number, offsetDelta: number): number {
  const { key, value, headers } = record;
  return fieldBytes(bodyBytes(timestampDelta, offsetDelta, lengthOf(key), lengthOf(value), headers));
}

/** Of a record after its length: attributes, deltas, key, value, headers. */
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

/** -1 for null. */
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
