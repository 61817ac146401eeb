import type { Offset } from '@moldau/core';
import { type PendingMarker, type ProducerSeed, ProducerState } from '@moldau/storage';
import type { RemoteSegment } from './manifest.ts';
import { stateKey } from './object-keys.ts';
import { demand, isCount, isListWithCounts, isRecord, seal, unseal } from './sealed-object.ts';

/** The object `state`: the producers at a segment's end, and the outcomes of the transactions that are open there. */
export function encodeState({ producers, markers }: ProducerSeed, endOffset: Offset): Buffer {
  return seal({ markers, promotion: producers.promotion }, producers.encodeRecent(endOffset) ?? Buffer.alloc(0));
}

/** Throws a RemoteError unless the bytes are this segment's state. */
export function decodeState(segment: RemoteSegment, bytes: Buffer): ProducerSeed {
  const key = stateKey(segment);
  const { header, body } = unseal(key, bytes, segment.stateCrc);
  const { markers, promotion } = header;
  const isPromotion = isRecord(promotion) && isCount(promotion.epoch) && isCount(promotion.producersFrom ?? 0);
  const isWellFormed =
    isListWithCounts(markers, 'producerId', 'firstOffset') && (promotion === undefined || isPromotion);
  demand(isWellFormed, key, 'its header is malformed');
  const producers = body.length === 0 ? new ProducerState() : ProducerState.decode(body, segment.endOffset);
  demand(producers !== undefined, key, 'its producers are malformed');
  producers.promotion = promotion as ProducerState['promotion'];
  return { producers, markers: markers as PendingMarker[] };
}

/** The state where no earlier record is left. */
export function emptyState(): ProducerSeed {
  return { producers: new ProducerState(), markers: [] };
}
