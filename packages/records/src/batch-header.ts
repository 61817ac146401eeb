// The 61-byte header of a v2 record batch (KIP-98), read and written in place. Each accessor takes a buffer and the
// position of the batch in it. It expects a complete header there, which `checkBatch` verifies.
import type { LeaderEpoch, Offset, ProducerId, Timestamp } from '@moldau/core';
import { BufferView } from './buffer-view.ts';
import { type Compression, compressionOfCode } from './compression.ts';
import { crc32c } from './crc32c.ts';
import { readInt64, writeInt64 } from './int64.ts';

/** The position of each header field. */
export const Field = {
  baseOffset: 0,
  batchLength: 8,
  leaderEpoch: 12,
  magic: 16,
  crc: 17,
  attributes: 21,
  lastOffsetDelta: 23,
  baseTimestamp: 27,
  maxTimestamp: 35,
  producerId: 43,
  producerEpoch: 51,
  baseSequence: 53,
  recordCount: 57,
} as const;

export const HEADER_BYTES = 61;
/** The size of `baseOffset` and `batchLength`, which `batchLength` does not include. */
export const FRAME_BYTES = 12;

export const Attribute = { codec: 0x07, logAppendTime: 0x08, transactional: 0x10, control: 0x20, deleteHorizon: 0x40 };

/** The total size that the batch declares, or -1 if the buffer ends before its length field does. */
export function batchBytes(batch: Buffer, at = 0): number {
  return at + FRAME_BYTES > batch.length ? -1 : FRAME_BYTES + batch.readInt32BE(at + Field.batchLength);
}

export function baseOffset(batch: Buffer, at = 0): Offset {
  return readInt64(batch, at) as Offset;
}

/** The offset of the batch's original last record, which compaction may have removed. */
export function lastOffset(batch: Buffer, at = 0): Offset {
  return (readInt64(batch, at) + lastOffsetDelta(batch, at)) as Offset;
}

export function nextOffset(batch: Buffer, at = 0): Offset {
  return (lastOffset(batch, at) + 1) as Offset;
}

export function lastOffsetDelta(batch: Buffer, at = 0): number {
  return batch.readInt32BE(at + Field.lastOffsetDelta);
}

export function leaderEpochOf(batch: Buffer, at = 0): LeaderEpoch {
  return batch.readInt32BE(at + Field.leaderEpoch) as LeaderEpoch;
}

export function magicOf(batch: Buffer, at = 0): number {
  return batch.readInt8(at + Field.magic);
}

export function crcOf(batch: Buffer, at = 0): number {
  return batch.readUInt32BE(at + Field.crc);
}

export function attributesOf(batch: Buffer, at = 0): number {
  return batch.readInt16BE(at + Field.attributes);
}

/** Returns undefined for the unassigned codec IDs 5 to 7. */
export function compressionOf(batch: Buffer, at = 0): Compression | undefined {
  return compressionOfCode(attributesOf(batch, at) & Attribute.codec);
}

export function isTransactional(batch: Buffer, at = 0): boolean {
  return (attributesOf(batch, at) & Attribute.transactional) !== 0;
}

export function isControl(batch: Buffer, at = 0): boolean {
  return (attributesOf(batch, at) & Attribute.control) !== 0;
}

export function hasLogAppendTime(batch: Buffer, at = 0): boolean {
  return (attributesOf(batch, at) & Attribute.logAppendTime) !== 0;
}

export function baseTimestamp(batch: Buffer, at = 0): Timestamp {
  return readInt64(batch, at + Field.baseTimestamp) as Timestamp;
}

export function maxTimestamp(batch: Buffer, at = 0): Timestamp {
  return readInt64(batch, at + Field.maxTimestamp) as Timestamp;
}

/** When compaction may remove this batch's tombstones or marker (KIP-534). Undefined until the cleaner has set it. */
export function deleteHorizonOf(batch: Buffer, at = 0): Timestamp | undefined {
  return attributesOf(batch, at) & Attribute.deleteHorizon ? baseTimestamp(batch, at) : undefined;
}

export function producerIdOf(batch: Buffer, at = 0): ProducerId {
  return readInt64(batch, at + Field.producerId) as ProducerId;
}

export function producerEpochOf(batch: Buffer, at = 0): number {
  return batch.readInt16BE(at + Field.producerEpoch);
}

export function baseSequenceOf(batch: Buffer, at = 0): number {
  return batch.readInt32BE(at + Field.baseSequence);
}

/** Sequence numbers wrap from 2^31-1 to 0. Returns -1 if the producer is not idempotent. */
export function lastSequenceOf(batch: Buffer, at = 0): number {
  const base = baseSequenceOf(batch, at);
  return base < 0 ? base : (base + lastOffsetDelta(batch, at)) % 2 ** 31;
}

export function recordCountOf(batch: Buffer, at = 0): number {
  return batch.readInt32BE(at + Field.recordCount);
}

/** Sets the base offset and leader epoch when the leader appends the batch. The checksum covers neither. */
export function stampBatch(batch: Buffer, at: number, offset: Offset, leaderEpoch: LeaderEpoch): void {
  writeInt64(batch, offset, at);
  batch.writeInt32BE(leaderEpoch, at + Field.leaderEpoch);
}

/** Turns a batch from a log into one that a transactional producer sends, and updates the checksum. */
export function stampTransactional(batch: Buffer, producerId: ProducerId, epoch: number, baseSequence: number): void {
  stampBatch(batch, 0, 0 as Offset, -1 as LeaderEpoch);
  batch.writeInt16BE(attributesOf(batch) | Attribute.transactional, Field.attributes);
  writeInt64(batch, producerId, Field.producerId);
  batch.writeInt16BE(epoch, Field.producerEpoch);
  batch.writeInt32BE(baseSequence, Field.baseSequence);
  sealBatch(batch, 0);
}

/** Marks the batch as LogAppendTime, so that all of its records have this timestamp. */
export function stampAppendTime(batch: Buffer, at: number, timestamp: Timestamp): void {
  batch.writeInt16BE(attributesOf(batch, at) | Attribute.logAppendTime, at + Field.attributes);
  stampMaxTimestamp(batch, at, timestamp);
}

/** Sets the timestamp that retention and searches use, and updates the checksum. The records are not changed. */
export function stampMaxTimestamp(batch: Buffer, at: number, timestamp: Timestamp): void {
  writeInt64(batch, timestamp, at + Field.maxTimestamp);
  sealBatch(batch, at);
}

/** Writes the checksum, which covers everything from the attributes to the end of the batch. */
export function sealBatch(batch: Buffer, at: number): void {
  batch.writeUInt32BE(checksum(batch, at), at + Field.crc);
}

/** Computes the checksum of the batch's contents. */
export function checksum(batch: Buffer, at: number): number {
  const bytes = Math.min(batchBytes(batch, at), batch.length - at) - Field.attributes;
  return crc32c(new BufferView(batch.buffer, batch.byteOffset + at + Field.attributes, Math.max(bytes, 0)));
}

/** Returns a view of each batch. All batches must be whole. */
export function splitBatches(bytes: Buffer): Buffer[] {
  const batches: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += batchBytes(bytes, at))
    batches.push(bytes.subarray(at, at + batchBytes(bytes, at)));
  return batches;
}
