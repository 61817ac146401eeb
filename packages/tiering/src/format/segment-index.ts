import { firstIndex, type Offset, type ProducerId, type Timestamp, totalLength } from '@moldau/core';
import { readInt64, writeInt64 } from '@moldau/records';
import type { RemoteSegment } from './manifest.ts';
import { indexKey } from './object-keys.ts';
import { demand, isCount, isListWithCounts, seal, unseal } from './sealed-object.ts';

/** Whole batches within one part. They are downloaded and verified together. */
export interface Chunk {
  readonly endOffset: Offset;
  /** The base offset of its part, which names that object. */
  readonly partOffset: Offset;
  readonly position: number;
  readonly length: number;
  readonly maxTimestamp: Timestamp;
  /** Covers all bytes, unlike the checksum of a batch, which leaves out its offset and leader epoch. */
  readonly crc: number;
}

/** The property names are part of the format. */
export interface AbortedRange {
  readonly producerId: ProducerId;
  readonly firstOffset: Offset;
  /** The offset of the marker, which may be in a later segment. */
  readonly lastOffset: Offset;
}

export interface SegmentIndex {
  readonly chunks: readonly Chunk[];
  /** Every aborted transaction that overlaps the segment, by first offset. A read needs no other index (TS3). */
  readonly aborted: readonly AbortedRange[];
}

const ENTRY_BYTES = 36;

export function encodeIndex({ chunks, aborted }: SegmentIndex): Buffer {
  const entries = Buffer.alloc(chunks.length * ENTRY_BYTES);
  for (const [index, chunk] of chunks.entries()) {
    const at = index * ENTRY_BYTES;
    writeInt64(entries, chunk.endOffset, at);
    writeInt64(entries, chunk.partOffset, at + 8);
    writeInt64(entries, chunk.maxTimestamp, at + 16);
    entries.writeUInt32BE(chunk.position, at + 24);
    entries.writeUInt32BE(chunk.length, at + 28);
    entries.writeUInt32BE(chunk.crc, at + 32);
  }
  const ranges = aborted.map(({ producerId, firstOffset, lastOffset }) => ({ producerId, firstOffset, lastOffset }));
  return seal({ aborted: ranges }, entries);
}

/** Throws a RemoteError unless the bytes are this segment's index. */
export function decodeIndex(segment: RemoteSegment, bytes: Buffer): SegmentIndex {
  const key = indexKey(segment);
  const { header, body } = unseal(key, bytes, segment.indexCrc);
  const isWellFormed = isListWithCounts(header.aborted, 'producerId', 'firstOffset', 'lastOffset');
  demand(isWellFormed && body.length % ENTRY_BYTES === 0, key, 'its header is malformed');
  const chunks: Chunk[] = [];
  for (let at = 0; at < body.length; at += ENTRY_BYTES) {
    const chunk = {
      endOffset: readInt64(body, at) as Offset,
      partOffset: readInt64(body, at + 8) as Offset,
      maxTimestamp: readInt64(body, at + 16) as Timestamp,
      position: body.readUInt32BE(at + 24),
      length: body.readUInt32BE(at + 28),
      crc: body.readUInt32BE(at + 32),
    };
    const before = chunks.at(-1);
    const position = before?.partOffset === chunk.partOffset ? before.position + before.length : 0;
    const follows = chunk.endOffset > (before?.endOffset ?? segment.baseOffset) && chunk.position === position;
    demand(follows && isCount(chunk.partOffset) && chunk.length > 0, key, 'its chunks are out of order');
    chunks.push(chunk);
  }
  const size = totalLength(chunks);
  demand(
    chunks.at(-1)?.endOffset === segment.endOffset && size === segment.bytes,
    key,
    'it does not cover its segment',
  );
  return { chunks, aborted: header.aborted as AbortedRange[] };
}

/** The position of the chunk that has the first batch after `offset`, which must be below the segment's end. */
export function chunkAt({ chunks }: SegmentIndex, offset: Offset): number {
  return firstIndex(0, chunks.length, (index) => chunks[index]!.endOffset > offset);
}
