import type { Offset } from '@moldau/core';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { type LoadedBatches, loadBatches, type ReadOptions, readSequential } from '../read/cold-read.ts';

export interface LoadOptions {
  readonly intervalBytes: number;
  /** Whether the read is obsolete because its batches were truncated, replaced or deleted. */
  isObsolete(): boolean;
  /** Runs `work` while no write, truncation or deletion is in progress. */
  runExclusive(work: () => Promise<void>): Promise<void>;
}

/**
 * Reads valid batches from the one that contains `from`. If the index does not lead to one, it rebuilds the index and
 * tries again. Returns undefined if that fails too.
 */
export async function loadByIndex(
  files: ReplicaFiles,
  from: Offset,
  reading: ReadOptions,
  { intervalBytes, isObsolete, runExclusive }: LoadOptions,
): Promise<LoadedBatches | undefined> {
  const segment = isObsolete() ? undefined : files.segmentAt(from);
  if (segment === undefined) return undefined;
  const next = await readSequential(segment, from, reading);
  if (next !== undefined) return next;
  while (!segment.indexed && !isObsolete()) await runExclusive(() => files.ensureIndexes(segment, intervalBytes));
  const loaded = await loadBatches(segment, from, reading);
  if (loaded !== undefined || isObsolete()) return loaded;
  await runExclusive(() => files.rebuildIndexes(segment, intervalBytes));
  return await loadBatches(segment, from, reading);
}
