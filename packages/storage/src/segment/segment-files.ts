import type { Offset } from '@moldau/core';

/** The suffixes of a segment's files. All but `log` may be missing, and can be rebuilt from it (S7). */
export const SEGMENT_KINDS = ['log', 'index', 'timeindex', 'indexcheck', 'txnindex', 'txncheck'] as const;

export type SegmentKind = (typeof SEGMENT_KINDS)[number];

/** Kafka's name for a segment or snapshot file: the offset in 20 digits, then the suffix. */
export function fileName(offset: Offset, kind: string): string {
  return `${String(offset).padStart(20, '0')}.${kind}`;
}

export const EPOCHS_FILE = 'leader-epoch-checkpoint';
export const EPOCHS_CHECKSUM_FILE = 'leader-epoch-checksum';

/** The suffixes of a cleaned segment: `.cleaned` while it is written, `.swap` while it replaces the old segments. */
export const CLEANED = '.cleaned';
export const SWAP = '.swap';
/** The order for renaming a segment's files. The `.log` file is last, because its rename commits the segment. */
export const BATCHES_LAST = [...SEGMENT_KINDS].reverse();
