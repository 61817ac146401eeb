import type { Offset, Timestamp } from '@moldau/core';
import type { Log } from '../log/log.ts';
import type { LogSegment } from '../segment/log-segment.ts';

/** The segments that a cleaning pass may compact. */
export interface CleanableRange {
  /** Closed and committed segments, from the start of the log. */
  readonly segments: readonly LogSegment[];
  readonly upTo: Offset;
  /** The log's change counter when the segments were selected. If it has moved on, they may have been truncated. */
  readonly generation: number;
  /** The fraction of the bytes in `segments` that has never been compacted. */
  readonly dirtyRatio: number;
  /** Whether some records are older than `max.compaction.lag.ms`. */
  readonly isOverdue: boolean;
}

/**
 * Selects the segments to compact, or returns undefined if there are none yet. `now` is the wall clock, or 0 for a
 * while after a clock jump, so that no record counts as old.
 */
export async function cleanableRange(log: Log, now: Timestamp): Promise<CleanableRange | undefined> {
  const { settings, cleaned, flushedOffset, generation } = log;
  if (log.allHave === undefined || log.isCompactionPaused) return undefined;
  const limit = Math.min(writtenStableOffset(log), flushedOffset);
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

/** Rolls the active segment if it has records older than `max.compaction.lag.ms` (KIP-354). */
export async function rollOverdueSegment(log: Log, now: Timestamp): Promise<void> {
  const active = log.segments.at(-1);
  if (active !== undefined && active.bytes > 0 && (await isOverdue(log, active, now))) log.cleanup.rollSegment();
}

/**
 * The last stable offset of the written part of the log. The cleaner reads markers from the files, and a follower can
 * learn that a marker is committed before it has written it.
 */
function writtenStableOffset({ producers, startOffset, highWatermark, segmentsEndOffset }: Log): Offset {
  const end = Math.min(highWatermark, segmentsEndOffset) as Offset;
  return producers.transactions?.lastStableOffset(startOffset, end) ?? end;
}

async function isTooNew(log: Log, segment: LogSegment, lagMs: number, now: Timestamp): Promise<boolean> {
  if (lagMs === 0) return false;
  await log.cleanup.loadTimeIndex(segment);
  const newest = segment.maxTimestamp < 0 ? await segment.file.use((file) => file.modifiedAt()) : segment.maxTimestamp;
  return newest > now - lagMs;
}

async function isOverdue(log: Log, segment: LogSegment, now: Timestamp): Promise<boolean> {
  const lagMs = log.settings['max.compaction.lag.ms'];
  if (now - lagMs < 0) return false;
  await log.cleanup.loadTimeIndex(segment);
  return segment.firstTimestamp >= 0 && segment.firstTimestamp < now - lagMs;
}
