import type { Offset } from '@moldau/core';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { type Loaded, loadBatches, type Reading, readOn } from '../read/cold-read.ts';

export interface LoadOptions {
  readonly intervalBytes: number;
  /** Whether the read is obsolete because its batches were truncated, replaced or deleted. */
  isOver(): boolean;
  /** Runs `work` while no write, truncation or deletion is in progress. */
  inFiles(work: () => Promise<void>): Promise<void>;
}

/**
 * Reads valid batches from the one that contains `from`. If the index does not lead to one, it rebuilds the index and
 * tries again. Returns undefined if that fails too.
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
