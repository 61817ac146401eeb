/** The offset and timestamp of a record. */
export interface TimedRecord {
  readonly offset: number;
  readonly timestamp: number;
}

/** The special timestamps of a ListOffsets request. */
export const LATEST = -1;
export const EARLIEST = -2;
export const NEWEST = -3;

const NOWHERE: TimedRecord = { offset: -1, timestamp: -1 };

/** Returns the correct ListOffsets result for a timestamp. `records` is the whole partition. */
export function expectedOffset(records: readonly TimedRecord[], target: number): TimedRecord {
  if (target === LATEST) return { ...NOWHERE, offset: (records.at(-1)?.offset ?? -1) + 1 };
  if (target === EARLIEST) return { ...NOWHERE, offset: records[0]?.offset ?? 0 };
  const since = target === NEWEST ? records.reduce((newest, { timestamp }) => Math.max(newest, timestamp), 0) : target;
  return records.find(({ timestamp }) => timestamp >= since) ?? NOWHERE;
}
