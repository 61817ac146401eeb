import type { Offset } from '@moldau/core';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { type Loaded, loadBatches, type Reading, readOn } from '../read/cold-read.ts';

export interface LoadOptions {
  readonly intervalBytes: number;
  /** Nobody wants what is loaded any more, or it is no longer there. */
  isOver(): boolean;
  /** Runs work that must not meet a write, a truncation or a deletion. */
  inFiles(work: () => Promise<void>): Promise<void>;
}

/**
 * Sound batches from the one that holds `from` on. An index proves nothing against the log: where it leads astray it is made
 * anew. Undefined when there are none all the same.
 */
export async function loadByIndex(
  files: ReplicaFiles,
  from: Offset,
  reading: Reading,
  { intervalBytes, isOver, inFiles }: LoadOptions,
): Promise<Loaded | undefined> {
  const segment = isOver() ? undefined : files.segmentAt(from);
  if (segment === undefined) return undefined;
  const next = await readOn(segment, from, reading);
  if (next !== undefined) return next;
  while (!segment.indexed && !isOver()) await inFiles(() => files.loadClosed(segment, intervalBytes));
  const loaded = await loadBatches(segment, from, reading);
  if (loaded !== undefined || isOver()) return loaded;
  await inFiles(() => files.rebuildIndexes(segment, intervalBytes));
  return await loadBatches(segment, from, reading);
}
