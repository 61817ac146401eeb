import type { ConsumerRecord } from '@moldau/client';

const NEWLINE = 10;

/** Returns one buffer with each value followed by `\n`. A null value is an empty line. */
export function valueLines(records: readonly ConsumerRecord[]): Buffer {
  let length = records.length;
  for (const { value } of records) length += value?.length ?? 0;
  const lines = Buffer.allocUnsafe(length);
  let at = 0;
  for (const { value } of records) {
    if (value !== null) at += value.copy(lines, at);
    lines[at++] = NEWLINE;
  }
  return lines;
}
