import { type LeaderEpoch, NO_EPOCH, type Offset } from '@moldau/core';
import type { SourceEpoch } from '@moldau/metadata';
import type { BatchRun } from './source-batches.ts';

interface EpochLog {
  readonly startOffset: Offset;
  readonly endOffset: Offset;
  readonly highWatermark: Offset;
  epochAt(offset: Offset): LeaderEpoch;
}

/** Limits the size of one metadata record. A response with more epochs is fetched again from the last of them. */
const NEW_ENTRIES_MAX = 32;

/**
 * The entry for the record at `offset`, which the leader of `leaderEpoch` appended. The entries of other leaders do not
 * count, because their batches may have been truncated.
 */
function entryAt(entries: readonly SourceEpoch[], leaderEpoch: LeaderEpoch, offset: number): SourceEpoch | undefined {
  return entries.findLast((entry) => entry.leaderEpoch === leaderEpoch && entry.startOffset <= offset);
}

/** The epoch that the log's last batch has on the source, or NO_EPOCH if that is unknown. */
export function lastSourceEpoch(entries: readonly SourceEpoch[], log: EpochLog): LeaderEpoch {
  const last = (log.endOffset - 1) as Offset;
  return entryAt(entries, log.epochAt(last), last)?.sourceEpoch ?? NO_EPOCH;
}

/** Whether the committed entries describe the run, so that the leader of `leaderEpoch` may append it. */
export function isAnnounced(entries: readonly SourceEpoch[], leaderEpoch: LeaderEpoch, run: BatchRun): boolean {
  const entry = entryAt(entries, leaderEpoch, run.next - 1);
  return entry?.sourceEpoch === run.sourceEpoch && entry.startOffset <= run.from;
}

/**
 * The entries to commit before the runs are appended at the log end. It drops those before the entry of the last
 * committed record, because the log of every later leader reaches that record.
 */
export function announce(
  entries: readonly SourceEpoch[],
  leaderEpoch: LeaderEpoch,
  runs: readonly BatchRun[],
  log: EpochLog,
): SourceEpoch[] {
  const last = (log.highWatermark - 1) as Offset;
  const committed = last < log.startOffset ? undefined : entryAt(entries, log.epochAt(last), last);
  const needed = log.startOffset === log.endOffset ? [] : entries.slice(committed ? entries.indexOf(committed) : 0);
  return [
    ...needed.filter((entry) => entry.leaderEpoch !== leaderEpoch || entry.startOffset < log.endOffset),
    ...runs.slice(0, NEW_ENTRIES_MAX).map(({ from, sourceEpoch }) => ({ leaderEpoch, startOffset: from, sourceEpoch })),
  ];
}
