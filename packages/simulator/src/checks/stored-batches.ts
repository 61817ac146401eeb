import { batchBytes, HEADER_BYTES } from '@moldau/records';
import { Directory } from '../disk/directory-tree.ts';
import type { SimulatedDisk } from '../disk/simulated-disk.ts';
import { SimulatedFile } from '../disk/simulated-file.ts';

/** The log directory of every simulated node. */
export const LOG_DIRECTORY = '/data';

/** Returns the segment files of a replica on a disk, in order. */
export function storedSegments(disk: SimulatedDisk, replica: string): [name: string, file: SimulatedFile][] {
  const logs = disk.tree.root.entries.get(LOG_DIRECTORY.slice(1));
  const directory = logs instanceof Directory ? logs.entries.get(replica) : undefined;
  const segments: [string, SimulatedFile][] = [];
  if (!(directory instanceof Directory)) return segments;
  for (const [name, file] of directory.entries)
    if (name.endsWith('.log') && file instanceof SimulatedFile) segments.push([name, file]);
  return segments.length < 2 ? segments : segments.sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Whether a cleaned segment is replacing others, so that the set of files is temporarily inconsistent. */
export function isSwapping(disk: SimulatedDisk, replica: string): boolean {
  const logs = disk.tree.root.entries.get(LOG_DIRECTORY.slice(1));
  const directory = logs instanceof Directory ? logs.entries.get(replica) : undefined;
  return directory instanceof Directory && [...directory.entries.keys()].some((name) => name.endsWith('.log.swap'));
}

/** The complete batches of a segment, with any injected bit flips undone. */
export interface StoredSegment {
  readonly baseOffset: number;
  readonly batches: Buffer;
}

export function storedLog(disk: SimulatedDisk, replica: string): StoredSegment[] {
  return storedSegments(disk, replica).map(([name, file]) => {
    return { baseOffset: Number.parseInt(name, 10), batches: wholeBatches(file.intactContents()) };
  });
}

/** Returns the complete batches of all segments, concatenated. */
export function storedBatches(disk: SimulatedDisk, replica: string): Buffer {
  return Buffer.concat(storedLog(disk, replica).map(({ batches }) => batches));
}

/** Drops an incomplete batch at the end of the segment, if there is one. */
function wholeBatches(segment: Buffer): Buffer {
  let end = 0;
  while (end + HEADER_BYTES <= segment.length && end + batchBytes(segment, end) <= segment.length)
    end += batchBytes(segment, end);
  return segment.subarray(0, end);
}
