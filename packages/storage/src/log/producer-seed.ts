import type { Offset } from '@moldau/core';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import type { PendingMarker } from '../producers/pending-marker.ts';
import type { ProducerState } from '../producers/producer-state.ts';
import { LeaderEpochCache } from './leader-epoch-cache.ts';
import { sidecarsOf } from './sidecars.ts';

/** What a log that starts at the remote end must know about the records below it (TS5). */
export interface ProducerSeed {
  readonly producers: ProducerState;
  readonly markers: readonly PendingMarker[];
}

interface SeededLog {
  readonly producers: ProducerState;
  readonly files: ReplicaFiles;
  markMaterialized(): Promise<void>;
}

/** Gives an emptied log the seed's producers, if any. Returns the job that empties its files and stores the seed. */
export function plantSeed(log: SeededLog, offset: Offset, seed: ProducerSeed | undefined): () => Promise<void> {
  const { producers } = log;
  const emptyFiles = () => log.files.truncateTo(0 as Offset, 0);
  producers.pendingMarkers = seed?.markers;
  if (seed === undefined) return emptyFiles;
  producers.adopt(seed.producers);
  const sidecars = sidecarsOf({ highWatermark: offset, flushedOffset: offset, producers }, new LeaderEpochCache());
  return async () => {
    await emptyFiles();
    if (!log.files.exists) await log.files.createDirectory();
    await log.files.save(sidecars);
    await log.markMaterialized();
  };
}
