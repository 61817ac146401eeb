// Hides empty batches from Kafka consumers. A log has more of them than Kafka's: compaction keeps them for leader
// epochs, producer state and the ends of segments, and a mirror fills gaps with them. If a response has nothing else,
// KafkaJS repeats the fetch forever and kafka-go goes back to offset 1. Two in a row make kafka-go panic.
import type { FileRegion, Offset } from '@moldau/core';
import { batchBytes, recordCountOf } from '@moldau/records';
import type { LogRead } from '../replica-log.ts';

type Piece = Buffer | FileRegion;
type Served = Extract<LogRead<Piece>, { readonly kind: 'served' }>;

/** Consumers at this many different offsets can wait for the disk at once without losing their progress. */
const RANGES_MAX = 16;

/**
 * The committed ranges of a log that were last found to have only empty batches. A read that had to wait for the disk or
 * for a download goes on behind its range, which may have left the cache meanwhile.
 */
export class EmptyRanges {
  /** The log's generation. After a truncation, the same offsets may have records. */
  readonly generation: number;
  /** The end of each range by its start, oldest first. */
  readonly #ends = new Map<Offset, Offset>();

  constructor(generation: number) {
    this.generation = generation;
  }

  add(from: Offset, upTo: Offset): void {
    this.#ends.delete(from);
    this.#ends.set(from, upTo);
    if (this.#ends.size > RANGES_MAX) this.#ends.delete(this.#ends.keys().next().value!);
  }

  /** Where a read from `offset` can begin instead. That is below `endOffset`, so that the read finds a batch. */
  skip(offset: Offset, endOffset: Offset): Offset {
    const upTo = this.#ends.get(offset);
    return upTo !== undefined && upTo < endOffset ? upTo : offset;
  }
}

export function hasOnlyEmptyBatches(read: Served): boolean {
  return !read.batches.some(hasRecords);
}

/**
 * Leaves out every empty batch that another batch follows. The last batch stays, because it may be all that takes the
 * consumer's position to the end of the log.
 */
export function withoutEmptyBatches(read: Served): Served {
  if (!read.batches.some(hasEmptyBatch)) return read;
  const batches = read.batches.flatMap((piece, index): Piece[] =>
    Buffer.isBuffer(piece) ? splitAtEmptyBatches(piece, index === read.batches.length - 1) : [piece],
  );
  return { ...read, batches, bytes: batches.reduce((sum, { length }) => sum + length, 0) };
}

function splitAtEmptyBatches(piece: Buffer, keepsLast: boolean): Buffer[] {
  const kept: Buffer[] = [];
  let start = 0;
  for (let at = 0; at < piece.length; at += batchBytes(piece, at)) {
    const end = at + batchBytes(piece, at);
    if (recordCountOf(piece, at) > 0 || (keepsLast && end === piece.length)) continue;
    if (at > start) kept.push(piece.subarray(start, at));
    start = end;
  }
  if (start < piece.length) kept.push(piece.subarray(start));
  return kept;
}

/** A file region never has one: see `VerifiedRuns.add`. */
function hasEmptyBatch(piece: Piece): boolean {
  if (!Buffer.isBuffer(piece)) return false;
  for (let at = 0; at < piece.length; at += batchBytes(piece, at)) if (recordCountOf(piece, at) === 0) return true;
  return false;
}

function hasRecords(piece: Piece): boolean {
  if (!Buffer.isBuffer(piece)) return true;
  for (let at = 0; at < piece.length; at += batchBytes(piece, at)) if (recordCountOf(piece, at) > 0) return true;
  return false;
}
