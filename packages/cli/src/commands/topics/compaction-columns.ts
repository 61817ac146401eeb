import type { ReplicasDescription } from '@moldau/client';
import { formatByteSize } from '../../terminal/byte-size.ts';

type Compaction = ReplicasDescription['compaction'];

export const COMPACTION_HEADINGS = ['not compacted', 'last compacted', 'saved'] as const;

/**
 * Returns one partition's cells for COMPACTION_HEADINGS. The active segment is never compacted, so it is not counted.
 */
export function compactionColumns(compaction: Compaction): readonly string[] {
  if (compaction === undefined) return ['', '', ''];
  const { dirtyBytes, cleanBytes, lastCompactedMs, savedBytes } = compaction;
  const closedBytes = dirtyBytes + cleanBytes;
  const share = closedBytes === 0 ? '-' : `${Math.round((100 * dirtyBytes) / closedBytes)} %`;
  const last = lastCompactedMs < 0 ? 'never' : new Date(lastCompactedMs).toISOString();
  return [share, last, formatByteSize(savedBytes)];
}

/** A line for each partition that could not be compacted. */
export function compactionFailures(states: readonly ReplicasDescription[]): string[] {
  return states
    .filter(({ compaction }) => compaction !== undefined && compaction.error !== '')
    .map(({ partition, compaction }) => `partition ${partition} cannot be compacted: ${compaction!.error}`);
}
