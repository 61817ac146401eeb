import type { Timestamp, TopicConfiguration } from '@moldau/core';
import type { CompactionOffsets } from '../directory/replica-checkpoints.ts';
import type { LogSegment } from '../segment/log-segment.ts';

/** The compaction statistics of a log since this process started. */
export interface CleaningHistory {
  /** When the last cleaning pass ended, or -1 if there has been none. */
  readonly lastAt: Timestamp;
  readonly savedBytes: number;
  /** Why the last pass failed, or empty if it succeeded. */
  readonly error: string;
}

export interface CompactionState extends CleaningHistory {
  /** The sizes of the closed segments that have not been compacted yet, and of those that have. */
  readonly dirtyBytes: number;
  readonly cleanBytes: number;
}

export const NOTHING_CLEANED: CleaningHistory = { lastAt: -1 as Timestamp, savedBytes: 0, error: '' };

interface CompactedLog {
  readonly settings: Pick<TopicConfiguration, 'cleanup.policy'>;
  readonly segments: readonly LogSegment[];
  readonly cleaned: CompactionOffsets;
}

export function isCompacted(log: Pick<CompactedLog, 'settings'>): boolean {
  return log.settings['cleanup.policy'].includes('compact');
}

/** The compaction status that operators see, or undefined if the topic is not compacted. */
export function compactionState(log: CompactedLog, history = NOTHING_CLEANED): CompactionState | undefined {
  if (!isCompacted(log)) return undefined;
  let [dirtyBytes, cleanBytes] = [0, 0];
  for (const { bytes, nextOffset } of log.segments.slice(0, -1)) {
    if (nextOffset > log.cleaned.cleanedTo) dirtyBytes += bytes;
    else cleanBytes += bytes;
  }
  return { ...history, dirtyBytes, cleanBytes };
}
