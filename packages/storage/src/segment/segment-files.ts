import type { Offset } from '@moldau/core';

/** The files of a segment by their suffix. All but the first can be made anew from it (S7), and none of them has to be there. */
export const SEGMENT_KINDS = ['log', 'index', 'timeindex', 'txnindex', 'txncheck'] as const;

export type SegmentKind = (typeof SEGMENT_KINDS)[number];

/** As Kafka names everything that begins, or stands, at an offset. */
export function fileName(offset: Offset, kind: string): string {
  return `${String(offset).padStart(20, '0')}.${kind}`;
}

/** Behind the names of a cleaned segment until it takes the place of others, and while it does. */
export const CLEANED = '.cleaned';
export const SWAP = '.swap';
/** Once the batches have a name, the segment counts under it, and whatever is missing beside them is made anew. */
export const BATCHES_LAST = [...SEGMENT_KINDS].reverse();
