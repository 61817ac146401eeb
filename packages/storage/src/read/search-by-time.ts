import { maxOf, type Offset, type Timestamp } from '@moldau/core';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { findTimestamp, newestTime, type TimestampFound } from './cold-read.ts';
import type { TimestampSearches } from './timestamp-searches.ts';

/** The record found, undefined if there is none, or the offset of a corrupt batch that stopped the search. */
type Found = TimestampFound | Offset | undefined;

/**
 * Finds the first record at or after `timestamp`, or the one with the largest timestamp, if any. No write, truncation
 * or deletion may run at the same time.
 */
export async function searchByTime(
  files: ReplicaFiles,
  timestamp: Timestamp | 'largest',
  startOffset: Offset,
  intervalBytes: number,
  searches: TimestampSearches,
): Promise<Found> {
  const find = (wanted: number) => findFirst(files, wanted as Timestamp, startOffset, intervalBytes, searches);
  if (timestamp !== 'largest') return await find(timestamp);
  const { segments } = files;
  for (const segment of segments) if (!segment.timesKnown) await files.ensureIndexes(segment, intervalBytes);
  const newest = maxOf(
    segments.map((segment) => segment.maxTimestamp),
    -1,
  );
  if (newest < 0) return undefined;
  const found = await find(newest);
  if (found !== undefined) return found;
  // The record with the largest timestamp is below the log start offset, in a segment that is partly retained.
  const first = segments.findIndex(({ nextOffset }) => nextOffset > startOffset);
  if (first < 0) return undefined;
  const from = await files.locate(segments[first]!, startOffset - segments[first]!.baseOffset, intervalBytes);
  const others = segments.slice(first + 1).map((segment) => segment.maxTimestamp);
  const left = maxOf(others, await newestTime(segments[first]!, from, startOffset, searches));
  return left < 0 ? undefined : await find(left);
}

async function findFirst(
  files: ReplicaFiles,
  wanted: Timestamp,
  startOffset: Offset,
  intervalBytes: number,
  searches: TimestampSearches,
): Promise<Found> {
  for (const segment of files.segments) {
    if (segment.timesKnown && segment.maxTimestamp < wanted) continue;
    while (!segment.indexed) await files.ensureIndexes(segment, intervalBytes);
    const from = await files.locateTime(segment, wanted, intervalBytes);
    const found = await findTimestamp(segment, from, wanted, startOffset, searches);
    if (found !== undefined) return found;
  }
  return undefined;
}
