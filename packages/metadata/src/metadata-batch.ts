import type { LeaderEpoch, Offset, Timestamp } from '@moldau/core';
import { decodeMetadataRecord, encodeMetadataRecord, type MetadataRecord } from '@moldau/kafka-protocol';
import { decodeBatch, encodeBatch } from '@moldau/records';

/** A batch's position in the log. The quorum leader assigns both fields when it appends. */
export interface BatchPosition {
  readonly baseOffset?: Offset;
  readonly leaderEpoch?: LeaderEpoch;
}

/** Encodes one batch of the metadata log. A batch is committed atomically. */
export function encodeMetadataBatch(
  records: readonly MetadataRecord[],
  timestamp: Timestamp,
  position: BatchPosition = {},
): Buffer {
  return encodeBatch({
    records: records.map((record) => ({ timestamp, key: null, value: encodeMetadataRecord(record) })),
    ...position,
  });
}

/** The records of a batch that is not a control batch. */
export function decodeMetadataBatch(
  batch: Buffer,
  at = 0,
): { readonly offset: Offset; readonly record: MetadataRecord }[] {
  return decodeBatch(batch, at).map(({ offset, value }) => ({
    offset,
    record: decodeMetadataRecord(value ?? Buffer.alloc(0)),
  }));
}
