import type { Offset, Timestamp } from '@moldau/core';
import type { Log } from '../log/log.ts';
import type { LogSegment } from '../segment/log-segment.ts';

/** What a cleaning may work on. */
export interface CleanablePart {
  /** All closed and committed, from the start of the log on. */
  readonly segments: readonly LogSegment[];
  readonly upTo: Offset;
  /** Of the log when the search began: in another one they may be cut, and grow again. */
  readonly generation: number;
  /** Share of their bytes that was never cleaned. */
  readonly dirtyRatio: number;
  /** `max.compaction.lag.ms` is over for some of it. */
  readonly isOverdue: boolean;
}

/** Undefined: nothing of it can be cleaned now. `now`: the wall clock, or 0 where it cannot be trusted. */
export async function cleanablePart(log: Log, now: Timestamp): Promise<CleanablePart | undefined> {
  const { settings, cleaned, flushedOffset, generation } = log;
  if (log.allHave === undefined) return undefined;
  const limit = Math.min(stableInFiles(log), flushedOffset);
  const closed = log.segments.slice(0, -1);
  const segments: LogSegment[] = [];
  let [cleanBytes, dirtyBytes] = [0, 0];
  for (const segment of closed) {
    if (segment.nextOffset > limit) break;
    const isDirty = segment.nextOffset > cleaned.cleanedTo;
    if (isDirty && (await isTooNew(log, segment, settings['min.compaction.lag.ms'], now))) break;
    segments.push(segment);
    if (isDirty) dirtyBytes += segment.bytes;
    else cleanBytes += segment.bytes;
  }
  if (dirtyBytes === 0) return undefined;
  const firstDirty = segments.find(({ nextOffset }) => nextOffset > cleaned.cleanedTo)!;
  return {
    segments,
    upTo: segments.at(-1)!.nextOffset,
    generation,
    dirtyRatio: dirtyBytes / (cleanBytes + dirtyBytes),
    isOverdue: await isOverdue(log, firstDirty, now),
  };
}

/** The growing segment has records that should have been cleaned by now, and is closed for that (KIP-354). */
export async function closeOverdueSegment(log: Log, now: Timestamp): Promise<void> {
  const growing = log.segments.at(-1);
  if (growing !== undefined && growing.bytes > 0 && (await isOverdue(log, growing, now))) log.cleanup.closeSegment();
}

/** A cleaning reads the ends of transactions in the files. A follower may know a marker to be committed before it is there. */
function stableInFiles({ producers, startOffset, highWatermark, writtenOffset }: Log): Offset {
  const end = Math.min(highWatermark, writtenOffset) as Offset;
  return producers.transactions?.lastStableOffset(startOffset, end) ?? end;
}

async function isTooNew(log: Log, segment: LogSegment, lagMs: number, now: Timestamp): Promise<boolean> {
  if (lagMs === 0) return false;
  await log.cleanup.loadTimes(segment);
  const newest = segment.maxTimestamp < 0 ? await segment.file.use((file) => file.modifiedAt()) : segment.maxTimestamp;
  return newest > now - lagMs;
}

async function isOverdue(log: Log, segment: LogSegment, now: Timestamp): Promise<boolean> {
  const lagMs = log.settings['max.compaction.lag.ms'];
  if (now - lagMs < 0) return false;
  await log.cleanup.loadTimes(segment);
  return segment.firstTimestamp >= 0 && segment.firstTimestamp < now - lagMs;
}
