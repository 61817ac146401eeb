import type { Offset, Timestamp } from '@moldau/core';
import { baseTimestamp, hasLogAppendTime, maxTimestamp, recordCountOf } from './batch-header.ts';
import { type DecodeOptions, withRecords } from './decompress-records.ts';
import { recordOffsets } from './record-offsets.ts';

/**
 * Visits the records of a batch in order until `visit` returns false. It allocates no object per record, because a few
 * compressed kilobytes can hold millions. Throws only a MoldauError, for a malformed record.
 */
export function scanRecords(
  batch: Buffer,
  at: number,
  visit: (offset: Offset, timestamp: Timestamp, hasKey: boolean) => boolean,
  options: DecodeOptions = {},
): void {
  const offsetOf = recordOffsets(batch, at);
  const firstTimestamp = baseTimestamp(batch, at);
  const appendTime = hasLogAppendTime(batch, at) ? maxTimestamp(batch, at) : undefined;
  withRecords(batch, at, options, (reader) => {
    for (let left = recordCountOf(batch, at); left > 0; left--) {
      const length = reader.varint();
      const end = reader.position + length;
      reader.int8();
      const timestamp = firstTimestamp + reader.varlong();
      const offset = offsetOf(reader.varint());
      const hasKey = reader.varint() >= 0;
      if (!visit(offset, appendTime ?? (timestamp as Timestamp), hasKey)) return;
      reader.take(end - reader.position);
    }
    if (reader.remaining > 0) reader.fail(`${reader.remaining} bytes after the last record`);
  });
}
