import type { Offset, Timestamp } from '@moldau/core';
import { BatchBuilder, type BatchFields, recordBytes } from './batch-builder.ts';
import { HEADER_BYTES } from './batch-header.ts';

/** `DecodedRecord` satisfies this type, so a decoded batch can be encoded again. */
export interface RecordToEncode {
  /** Defaults to the offset after the previous record. Offsets must increase, and may have gaps. */
  readonly offset?: Offset;
  readonly timestamp: Timestamp;
  readonly key?: Buffer | null;
  /** A null value is a tombstone. */
  readonly value: Buffer | null;
  readonly headers?: readonly (readonly [key: string, value: Buffer | null])[];
}

export interface BatchToEncode extends BatchFields {
  readonly records: readonly RecordToEncode[];
}

/** Encodes one v2 record batch, including its checksum. */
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
