// Timestamps that a number cannot hold exactly, such as those of a producer that sends nanoseconds. Code that encodes
// stored records again uses these slower functions for them, because it must not change a timestamp.
import { baseTimestamp, Field, hasLogAppendTime, maxTimestamp, recordCountOf, sealBatch } from './batch-header.ts';
import { withRecords } from './decompress-records.ts';

/** The difference of two timestamps below this is within the exact range of a varlong. */
const WIDE_FROM = 2 ** 51;

export function isWideTimestamp(timestamp: number): boolean {
  return Math.abs(timestamp) >= WIDE_FROM;
}

/** Reads only the header, which does not show a record with a very negative timestamp. */
export function hasWideTimestamps(batch: Buffer, at = 0): boolean {
  return isWideTimestamp(baseTimestamp(batch, at)) || isWideTimestamp(maxTimestamp(batch, at));
}

/** Returns the timestamp that a consumer sees for each record. Throws only a MoldauError, for malformed records. */
export function exactTimestamps(batch: Buffer): bigint[] {
  const base = batch.readBigInt64BE(Field.baseTimestamp);
  const appendTime = hasLogAppendTime(batch) ? batch.readBigInt64BE(Field.maxTimestamp) : undefined;
  return withRecords(batch, 0, {}, (reader) => {
    const timestamps: bigint[] = [];
    for (let left = recordCountOf(batch); left > 0; left--) {
      const length = reader.varint();
      const end = reader.position + length;
      reader.int8();
      timestamps.push(appendTime ?? BigInt.asIntN(64, base + reader.bigVarlong()));
      reader.take(end - reader.position);
    }
    return timestamps;
  });
}

/** Sets the timestamp of a batch whose records all have the delta 0. */
export function stampExactTimestamp(batch: Buffer, timestamp: bigint): void {
  batch.writeBigInt64BE(timestamp, Field.baseTimestamp);
  batch.writeBigInt64BE(timestamp, Field.maxTimestamp);
  sealBatch(batch, 0);
}
