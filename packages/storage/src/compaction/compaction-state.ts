import type { Timestamp, TopicConfiguration } from '@moldau/core';
import type { CleanedPart } from '../directory/replica-rows.ts';
import type { LogSegment } from '../segment/log-segment.ts';

/** What this process has done to a log so far. */
export interface CleaningHistory {
  /** When the last cleaning ended; -1: there was none. */
  readonly lastAt: Timestamp;
  readonly savedBytes: number;
  /** Why the last one failed; empty: it did not. */
  readonly error: string;
}

export interface CompactionState extends CleaningHistory {
  /** Closed segments that were never compacted, and those that were. */
  readonly dirtyBytes: number;
  readonly cleanBytes: number;
}

export const NOTHING_CLEANED: CleaningHistory = { lastAt: -1 as Timestamp, savedBytes: 0, error: '' };

interface CompactedLog {
  readonly settings: Pick<TopicConfiguration, 'cleanup.policy'>;
  readonly segments: readonly LogSegment[];
  readonly cleaned: CleanedPart;
}

/** How compaction stands in a log, for people; undefined: its topic is not compacted. */
export function compactionState(log: CompactedLog, history = NOTHING_CLEANED): CompactionState | undefined {
  if (!log.settings['cleanup.policy'].includes('compact')) return undefined;
  let [dirtyBytes, cleanBytes] = [0, 0];
  for (const { bytes, nextOffset } of log.segments.slice(0, -1)) {
    if (nextOffset > log.cleaned.cleanedTo) dirtyBytes += bytes;
    else cleanBytes += bytes;
  }
  return { ...history, dirtyBytes, cleanBytes };
}
