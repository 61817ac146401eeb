import type { LeaderEpoch, Offset } from '@moldau/core';
import { decodeControlRecord, isControl, leaderEpochOf } from '@moldau/records';

/**
 * Separates the producers of a mirror's source from this cluster's own, whose ids are the same numbers (MI6). It is
 * stored in the replica's checkpoint, so its property names are part of the on-disk format.
 */
export interface Promotion {
  /** The first leader epoch in which this cluster's producers may write. */
  readonly epoch: LeaderEpoch;
  /** The offset of the first batch or marker of such a producer. Undefined while the log has none. */
  readonly producersFrom?: Offset;
}

/** The coordinator epoch of the markers with which a leader itself ends a transaction, such as one of the source. */
export const FAILOVER_COORDINATOR_EPOCH = -1;

/** Whether a batch that has a producer id comes from one of this cluster's producers or coordinators. */
export function isOfLocalProducer({ epoch }: Promotion, batch: Buffer, at: number): boolean {
  if (leaderEpochOf(batch, at) < epoch) return false;
  const marker = isControl(batch, at) ? decodeControlRecord(batch, at) : undefined;
  const isMarker = marker?.type === 'abort' || marker?.type === 'commit';
  return !isMarker || marker.coordinatorEpoch !== FAILOVER_COORDINATOR_EPOCH;
}

/** The promotion of the log's part below `endOffset`. */
export function promotionBelow(promotion: Promotion | undefined, endOffset: Offset): Promotion | undefined {
  const isLater = promotion?.producersFrom !== undefined && promotion.producersFrom >= endOffset;
  return isLater ? { epoch: promotion.epoch } : promotion;
}
