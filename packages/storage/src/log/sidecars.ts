import { type EncodedSnapshot, encodeSnapshot } from '../producers/producer-snapshots.ts';
import { type LogOffsets, type ProducerState, settledOffsetOf } from '../producers/producer-state.ts';
import type { LeaderEpochCache } from './leader-epoch-cache.ts';

/** The producer state and leader epochs at one offset. Recovery loads them instead of scanning the batches. */
export interface Sidecars extends EncodedSnapshot {
  readonly epochs: Buffer;
}

export function sidecarsOf(
  log: LogOffsets & { readonly producers: ProducerState },
  epochs: LeaderEpochCache,
): Sidecars {
  return { ...encodeSnapshot(log.producers, settledOffsetOf(log)), epochs: epochs.encode() };
}
