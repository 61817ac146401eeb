import type { Offset } from '@moldau/core';
import { ProducerState } from '../producers/producer-state.ts';
import { fileName } from '../segment/segment-files.ts';
import type { LogDirectory } from './log-directory.ts';

export interface LoadedSnapshot {
  readonly offset: Offset;
  readonly producers: ProducerState;
  /** False if each producer's earlier batches, which duplicate detection needs, could not be loaded. */
  readonly isWhole: boolean;
}

/** Loads a replica's producer snapshot with its `.producers` file. Returns undefined if it is missing or corrupt. */
export async function loadSnapshot(
  { files, logger }: LogDirectory,
  replicaPath: string,
  offset: Offset,
): Promise<LoadedSnapshot | undefined> {
  const load = async (kind: 'snapshot' | 'producers') => {
    const path = `${replicaPath}/${fileName(offset, kind)}`;
    const bytes = await files.readFile(path);
    const decoded = bytes && ProducerState.decode(bytes, offset);
    if (bytes && !decoded) logger.warn('producer snapshot is corrupt; it will be rebuilt from the log', { path });
    return decoded;
  };
  const producers = await load('snapshot');
  if (producers === undefined) return undefined;
  const recent = producers.size > 0 ? await load('producers') : producers;
  if (recent !== undefined) producers.mergeOlderBatches(recent);
  return { offset, producers, isWhole: recent !== undefined };
}
