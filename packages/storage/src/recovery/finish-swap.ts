import type { FileSystem, Offset } from '@moldau/core';
import type { OffsetRange } from '../directory/replica-checkpoints.ts';
import { BATCHES_LAST, CLEANED, fileName, SEGMENT_KINDS, SWAP } from '../segment/segment-files.ts';

/**
 * During recovery, completes or rolls back a segment swap that a crash interrupted. `range` comes from the replica's
 * checkpoint. Returns the file names in the directory afterward.
 */
export async function finishSwap(
  files: FileSystem,
  path: string,
  names: readonly string[],
  range: OffsetRange | undefined,
): Promise<readonly string[]> {
  const remove = async (removed: readonly string[]) => {
    for (const name of removed) await files.remove(`${path}/${name}`);
  };
  await remove(names.filter((name) => name.endsWith(CLEANED)));
  const swapped = names.filter((name) => name.endsWith(SWAP)).map((name) => name.slice(0, -SWAP.length));
  if (swapped.length === 0) return names.filter((name) => !name.endsWith(CLEANED));
  if (range !== undefined && swapped.includes(fileName(range.from, 'log'))) {
    await remove(names.filter((name) => isSegmentFile(name) && isWithin(name, range)));
    await files.syncDirectory(path);
    const order = BATCHES_LAST.map((kind) => fileName(range.from, kind)).filter((name) => swapped.includes(name));
    for (const name of order) await files.rename(`${path}/${name}${SWAP}`, `${path}/${name}`);
  } else await remove(swapped.map((name) => name + SWAP));
  await files.syncDirectory(path);
  return (await files.list(path)) ?? [];
}

function isSegmentFile(name: string): boolean {
  return SEGMENT_KINDS.some((kind) => name.endsWith(`.${kind}`));
}

function isWithin(name: string, { from, upTo }: OffsetRange): boolean {
  const base = Number(name.slice(0, name.indexOf('.'))) as Offset;
  return base >= from && base < upTo;
}
