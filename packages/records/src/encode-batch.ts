import type { Offset, Timestamp } from '@moldau/core';
import { BatchBuilder, type BatchFields, recordBytes } from './batch-builder.ts';
import { HEADER_BYTES } from './batch-header.ts';

/** What `decodeBatch` answers fits here, so a batch can be rewritten record by record. */
export interface RecordToEncode {
  /** Left out: the offset after the record before it. Offsets rise; gaps are legal. */
  readonly offset?: Offset;
  readonly timestamp: Timestamp;
  readonly key?: Buffer | null;
  /** Null is a tombstone. */
  readonly value: Buffer | null;
  readonly headers?: readonly (readonly [key: string, value: Buffer | null])[];
}

export interface BatchToEncode extends BatchFields {
  readonly records: readonly RecordToEncode[];
}

/** One record batch of format v2 in one buffer, sealed by its checksum. */
export function encodeBatch(batch: BatchToEncode): Buffer {
  const { records, baseOffset = 0 } = batch;
  const baseTimestamp = batch.deleteHorizon ?? records[0]?.timestamp ?? -1;
  const deltas = offsetDeltas(records, baseOffset);
  const bytes = records.reduce(
    (sum, record, i) => sum + recordBytes(record, record.timestamp - baseTimestamp, deltas[i]!),
    HEADER_BYTES,
  );
  const builder = new BatchBuilder(baseTimestamp, bytes);
  for (const [i, record] of records.entries()) builder.add(record, record.timestamp, deltas[i]!);
  return builder.seal(batch);
}

function offsetDeltas(records: readonly RecordToEncode[], baseOffset: number): number[] {
  let next = 0;
  return records.map((record) => {
    const delta = record.offset === undefined ? next : record.offset - baseOffset;
    next = delta + 1;
    return delta;
  });
}
