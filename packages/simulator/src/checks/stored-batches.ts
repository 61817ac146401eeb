import { batchBytes, HEADER_BYTES } from '@moldau/records';
import type { ReplicaCheckpoint } from '@moldau/storage';
import { Directory } from '../disk/directory-tree.ts';
import { SimulatedFile } from '../disk/simulated-file.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import { journaledBatches } from './stored-journal.ts';

/** The home directory of every simulated node. */
export const LOG_DIRECTORY = '/data';
/** The other directories of a node that has several. */
export const OTHER_LOG_DIRECTORIES = ['/disk-b', '/disk-c'];

export type Storage = Pick<SimulatedMachine, 'disk' | 'state'>;

function checkpointOf(state: Storage['state'], replica: string): ReplicaCheckpoint | undefined {
  const isOwn = ({ topicName, partition, deleting }: ReplicaCheckpoint) =>
    !deleting && `${topicName}-${partition}` === replica;
  return state.find('replica/', isOwn);
}

/** The log directory that the checkpoint of the replica, such as `web-0`, names. Any other copy does not count (O13). */
export function logDirectoryOf({ disk, state }: Storage, replica: string): Directory | undefined {
  const stored = state.durable('node/log-directories') as { directories: { id: string; path: string }[] } | undefined;
  const id = stored && checkpointOf(state, replica)?.directoryId;
  const path = id === undefined ? LOG_DIRECTORY : stored!.directories.find((known) => known.id === id)?.path;
  const directory = disk.tree.root.entries.get(path?.slice(1) ?? '');
  return directory instanceof Directory ? directory : undefined;
}

/** A replica's directory has the topic ID in its name if that of a deleted topic was still there at its creation. */
export function replicaDirectoryOf(machine: Storage, replica: string): Directory | undefined {
  const entries = logDirectoryOf(machine, replica)?.entries;
  const own = checkpointOf(machine.state, replica);
  const directory = (own && entries?.get(`${own.topicName}.${own.topicId}-${own.partition}`)) ?? entries?.get(replica);
  return directory instanceof Directory ? directory : undefined;
}

/** Returns the segment files of a replica on a disk, in order. */
export function storedSegments(machine: Storage, replica: string): [name: string, file: SimulatedFile][] {
  const segments: [string, SimulatedFile][] = [];
  for (const [name, file] of replicaDirectoryOf(machine, replica)?.entries ?? [])
    if (name.endsWith('.log') && file instanceof SimulatedFile) segments.push([name, file]);
  return segments.length < 2 ? segments : segments.sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Whether a cleaned segment is replacing others, so that the set of files is temporarily inconsistent. */
export function isSwapping(machine: Storage, replica: string): boolean {
  return [...(replicaDirectoryOf(machine, replica)?.entries.keys() ?? [])].some((name) => name.endsWith('.log.swap'));
}

/** The complete batches of a segment, with any injected bit flips undone. */
export interface StoredSegment {
  readonly baseOffset: number;
  readonly batches: Buffer;
}

/** The last segment continues with the batches whose write is deferred, as a replay of the journal would restore it. */
export function storedLog(machine: Storage, replica: string): StoredSegment[] {
  return storedSegments(machine, replica).map(([name, file], index, all) => {
    const [baseOffset, batches] = [Number.parseInt(name, 10), wholeBatches(file.intactContents())];
    if (index < all.length - 1) return { baseOffset, batches };
    const tag = checkpointOf(machine.state, replica)?.journalTag;
    const deferred = journaledBatches(logDirectoryOf(machine, replica)!, tag, baseOffset, batches.length);
    return { baseOffset, batches: deferred.length === 0 ? batches : Buffer.concat([batches, ...deferred]) };
  });
}

/** Returns the complete batches of all segments, concatenated. */
export function storedBatches(machine: Storage, replica: string): Buffer {
  return Buffer.concat(storedLog(machine, replica).map(({ batches }) => batches));
}

/** Drops an incomplete batch at the end of the segment, if there is one. */
function wholeBatches(segment: Buffer): Buffer {
  let end = 0;
  while (end + HEADER_BYTES <= segment.length && end + batchBytes(segment, end) <= segment.length)
    end += batchBytes(segment, end);
  return segment.subarray(0, end);
}
