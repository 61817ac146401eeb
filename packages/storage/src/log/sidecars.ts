import type { Offset } from '@moldau/core';
import { type LogOffsets, type ProducerState, settledOffsetOf } from '../producers/producer-state.ts';
import type { LeaderEpochCache } from './leader-epoch-cache.ts';

/** The producer state and leader epochs at one offset. Recovery loads them instead of scanning the batches. */
export interface Sidecars {
  readonly offset: Offset;
  readonly producers: Buffer;
  /** Undefined if no producer has batches. */
  readonly recentBatches: Buffer | undefined;
  /** Undefined if the leader epoch checkpoint is up to date. */
  readonly epochs: Buffer | undefined;
}

export function sidecarsOf(
  log: LogOffsets & { readonly producers: ProducerState },
  epochs: LeaderEpochCache,
): Sidecars {
  const offset = settledOffsetOf(log);
  const [producers, recentBatches] = [log.producers.encode(offset), log.producers.encodeRecent(offset)];
  return { offset, epochs: epochs.encode(), producers, recentBatches };
}
