import type { Timestamp } from '@moldau/core';
import {
  BatchBuilder,
  baseOffset,
  type Compression,
  compressionOf,
  decodeBatch,
  deleteHorizonOf,
  exactTimestamps,
  HEADER_BYTES,
  hasLogAppendTime,
  hasRejectedLz4,
  hasWideTimestamps,
  isWideTimestamp,
  lastOffsetDelta,
  nextOffset,
  type RecordContent,
  recordBytes,
  recordCountOf,
  stampExactTimestamp,
} from '@moldau/records';

/** Records with consecutive offsets on the source. */
export interface SourceRange {
  readonly offset: number;
  count: number;
}

/** A batch that a producer may send, and where its records come from. */
export interface ConvertedBatch {
  readonly bytes: Buffer;
  readonly ranges: readonly SourceRange[];
}

interface OffsetRange {
  readonly from: number;
  readonly end: number;
}

/** The size of the batches that are encoded here, before compression. */
const ENCODED_BYTES_MAX = 256 * 1024;
/** A Produce request takes one batch per partition, so smaller batches are merged to save round trips. */
const MERGED_BELOW = { plain: 64 * 1024, compressed: 4 * 1024 };

/**
 * Turns a partition's committed batches into batches for the target, with only the records in `range`. A batch
 * is reused without decompression where possible. Throws a MoldauError if records cannot be decoded.
 */
export function convertBatches(batches: readonly Buffer[], range: OffsetRange, maxBytes: number): ConvertedBatch[] {
  const encoder = new BatchEncoder(maxBytes);
  for (const bytes of batches) {
    const count = recordCountOf(bytes);
    if (count === 0) continue;
    const compression = compressionOf(bytes) ?? 'none';
    const isSmall = batches.length > 1 && bytes.length < MERGED_BELOW[compression === 'none' ? 'plain' : 'compressed'];
    if ((!isSmall || hasWideTimestamps(bytes)) && bytes.length <= maxBytes && isProducible(bytes, range))
      encoder.addWhole({ bytes, ranges: [{ offset: baseOffset(bytes), count }] });
    else addRecords(encoder, bytes, range, compression);
  }
  return encoder.finish();
}

function addRecords(encoder: BatchEncoder, batch: Buffer, { from, end }: OffsetRange, compression: Compression): void {
  const records = decodeBatch(batch);
  const isWide = hasWideTimestamps(batch) || records.some(({ timestamp }) => isWideTimestamp(timestamp));
  const exact = isWide ? exactTimestamps(batch) : undefined;
  for (const [index, record] of records.entries()) {
    if (record.offset < from || record.offset >= end) continue;
    const timestamp = exact === undefined ? record.timestamp : (Number(exact[index]) as Timestamp);
    if (isWideTimestamp(timestamp)) encoder.addAlone(record, record.offset, exact![index]!, compression);
    else encoder.add(record, record.offset, timestamp, compression);
  }
}

/** A broker rejects a produced batch with gaps, and would take its own fields of the header for timestamps. */
function isProducible(batch: Buffer, { from, end }: OffsetRange): boolean {
  const hasGaps = recordCountOf(batch) !== lastOffsetDelta(batch) + 1;
  const isWhole = baseOffset(batch) >= from && nextOffset(batch) <= end;
  return (
    !hasGaps && isWhole && !hasLogAppendTime(batch) && deleteHorizonOf(batch) === undefined && !hasRejectedLz4(batch)
  );
}

interface OpenBatch {
  readonly builder: BatchBuilder;
  readonly compression: Compression;
  readonly baseTimestamp: number;
  readonly ranges: SourceRange[];
  count: number;
  bytes: number;
}

/** Packs records into batches of a limited size, in order. A record above the limit gets a batch of its own. */
export class BatchEncoder {
  readonly #maxBytes: number;
  readonly #finished: ConvertedBatch[] = [];
  #open: OpenBatch | undefined;

  constructor(maxBytes = ENCODED_BYTES_MAX) {
    // Compression can enlarge random data slightly.
    this.#maxBytes = Math.min(0.9 * maxBytes, ENCODED_BYTES_MAX);
  }

  add(record: RecordContent, offset: number, timestamp: Timestamp, compression: Compression): void {
    let open = this.#open;
    let bytes = open === undefined ? 0 : recordBytes(record, timestamp - open.baseTimestamp, open.count);
    if (open === undefined || open.compression !== compression || open.bytes + bytes > this.#maxBytes) {
      this.#seal();
      bytes = recordBytes(record, 0, 0);
      const builder = new BatchBuilder(timestamp, HEADER_BYTES + bytes);
      open = this.#open = { builder, compression, baseTimestamp: timestamp, ranges: [], count: 0, bytes: HEADER_BYTES };
    }
    open.builder.add(record, timestamp, open.count++);
    open.bytes += bytes;
    const range = open.ranges.at(-1);
    if (range !== undefined && range.offset + range.count === offset) range.count++;
    else open.ranges.push({ offset, count: 1 });
  }

  /** Gives the record a batch of its own, whose header holds the timestamp exactly. */
  addAlone(record: RecordContent, offset: number, timestamp: bigint, compression: Compression): void {
    this.#seal();
    this.add(record, offset, 0 as Timestamp, compression);
    this.#seal();
    stampExactTimestamp(this.#finished.at(-1)!.bytes, timestamp);
  }

  addWhole(batch: ConvertedBatch): void {
    this.#seal();
    this.#finished.push(batch);
  }

  finish(): ConvertedBatch[] {
    this.#seal();
    return this.#finished;
  }

  #seal(): void {
    if (this.#open === undefined) return;
    const { builder, compression, ranges } = this.#open;
    this.#finished.push({ bytes: builder.seal({ compression }), ranges });
    this.#open = undefined;
  }
}
