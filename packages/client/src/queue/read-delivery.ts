import { MoldauError, type Offset } from '@moldau/core';
import { baseOffset, batchBytes, checkBatch, compressionOf, HEADER_BYTES, nextOffset } from '@moldau/records';
import type { messages } from '@moldau/rpc';
import { RecordBuffer } from '../consumer/record-buffer.ts';
import { copyRecords } from '../consumer/record-memory.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import type { DecodedBatches } from './decoded-batches.ts';

type AcquiredRange = messages.client.AcquiredRange;

/** Acquired offsets for which the worker has no record. */
export interface MissingRange extends AcquiredRange {
  /** Why their batch is unreadable. Undefined if compaction has removed the records from it. */
  readonly error: MoldauError | undefined;
}

/** Every acquired offset of a delivery is in one of the two lists. */
export interface ReadDelivery {
  readonly records: { readonly record: ConsumerRecord; readonly range: AcquiredRange }[];
  readonly missing: MissingRange[];
}

type Content = readonly ConsumerRecord[] | MoldauError;

interface Batch {
  readonly first: number;
  readonly last: number;
  readonly bytes: Buffer;
  content?: Content;
  /** The index of the first record that no range has passed yet. */
  next: number;
}

/** Picks the acquired records from the batches of a delivery. Never throws. */
export function readDelivery(
  partition: TopicPartition,
  { acquired, records }: Pick<messages.client.DeliveredRecords, 'acquired' | 'records'>,
  decoded: DecodedBatches,
): ReadDelivery {
  const read: ReadDelivery = { records: [], missing: [] };
  const batches = splitBatches(records);
  let index = 0;
  for (const range of acquired)
    for (let firstOffset = range.firstOffset; firstOffset <= range.lastOffset;) {
      while (index < batches.length && batches[index]!.last < firstOffset) index++;
      const batch = batches[index];
      const isCovered = batch !== undefined && batch.first <= firstOffset;
      const lastOffset = Math.min(range.lastOffset, isCovered ? batch.last : (batch?.first ?? Infinity) - 1);
      const part = { ...range, firstOffset, lastOffset };
      if (isCovered) {
        batch.content ??= contentOf(partition, batch, decoded);
        pick(batch, batch.content, part, read);
        if (lastOffset === batch.last) decoded.delete(partition);
      } else read.missing.push({ ...part, error: noBatch(partition, firstOffset) });
      firstOffset = lastOffset + 1;
    }
  return read;
}

/** Stops at a damaged batch, because its length cannot be trusted. */
function splitBatches(bytes: Buffer): Batch[] {
  const batches: Batch[] = [];
  for (let at = 0; at < bytes.length && checkBatch(bytes, at, bytes.length) === undefined; at += batchBytes(bytes, at))
    batches.push({
      first: baseOffset(bytes, at),
      last: nextOffset(bytes, at) - 1,
      bytes: bytes.subarray(at, at + batchBytes(bytes, at)),
      next: 0,
    });
  return batches;
}

/** Adds the offsets of a range that lies within one batch. */
function pick(batch: Batch, content: Content, range: AcquiredRange, into: ReadDelivery): void {
  const miss = (firstOffset: number, lastOffset: number, error?: MoldauError) => {
    if (firstOffset <= lastOffset) into.missing.push({ ...range, firstOffset, lastOffset, error });
  };
  if (content instanceof MoldauError) return miss(range.firstOffset, range.lastOffset, content);
  const picked: ConsumerRecord[] = [];
  let expected = range.firstOffset;
  for (; (content[batch.next]?.offset ?? Infinity) <= range.lastOffset; batch.next++) {
    const record = content[batch.next]!;
    if (record.offset < expected) continue;
    miss(expected, record.offset - 1);
    picked.push(record);
    expected = record.offset + 1;
  }
  miss(expected, range.lastOffset);
  for (const record of isCompressed(batch) ? copyRecords(picked) : picked) into.records.push({ record, range });
}

/** The broker cuts the acquired records out of an uncompressed batch, so only a compressed one arrives again. */
function contentOf(partition: TopicPartition, batch: Batch, decoded: DecodedBatches): Content {
  if (!isCompressed(batch)) return decode(partition, batch);
  const header = batch.bytes.subarray(0, HEADER_BYTES);
  const known = decoded.get(partition, header);
  if (known !== undefined) return known;
  const content = decode(partition, batch);
  if (!(content instanceof MoldauError)) decoded.set(partition, header, content);
  return content;
}

function isCompressed({ bytes }: Batch): boolean {
  return compressionOf(bytes) !== 'none';
}

function decode(partition: TopicPartition, { bytes, first }: Batch): ConsumerRecord[] | MoldauError {
  const buffer = new RecordBuffer(partition);
  const records: ConsumerRecord[] = [];
  buffer.add(bytes);
  try {
    buffer.take(first as Offset, Infinity, records);
    return records;
  } catch (error) {
    const { error: name, cause } = error as MoldauError;
    if (name !== 'CORRUPT_MESSAGE') return error as MoldauError;
    // The original error advises a seek, which a queue does not have.
    const what = `the batch at offset ${first} of ${partition.topic}-${partition.partition}`;
    return new MoldauError(name, what, { cause, detail: (cause as Error | undefined)?.message });
  }
}

function noBatch({ topic, partition }: TopicPartition, offset: number): MoldauError {
  return new MoldauError('CORRUPT_MESSAGE', `the batch with offset ${offset} of ${topic}-${partition}`);
}
