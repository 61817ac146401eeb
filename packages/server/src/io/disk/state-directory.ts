import { dirname } from 'node:path';
import { type DiskSpace, lostStateHint, StartRefused, TemporaryStartFailure } from '@moldau/core';
import { findCorruption, LOCK_BYTES, type RowCheck, writeLockFile } from '@moldau/core/lmdb';
import { systemFiles } from './file-system.ts';
import { usableDirectory } from './usable-directory.ts';

export const STATE_FILE = 'state.mdb';
/** Written and freed at the first start, which leaves space in the file for votes and epochs when the disk is full. */
export const RESERVE_BYTES = 1024 * 1024;
/** The space that a first start needs: the reserve, the lock file and LMDB's initial pages. */
const FIRST_BYTES = RESERVE_BYTES + 4 * LOCK_BYTES;

/**
 * Prepares the directory for LMDB, and throws if a file is corrupt or the disk is full. LMDB maps its files into
 * memory, so either would otherwise kill the process with a signal.
 */
export async function prepareStateDirectory(directory: string): Promise<void> {
  const names = usableDirectory(directory, STATE_FILE);
  if (names.includes(STATE_FILE)) await checkStateFile(directory, names);
  else if (!(await hasSpace(directory, FIRST_BYTES))) throw diskFull(directory);
  if (!names.includes(`${STATE_FILE}-lock`) && !writeLockFile(`${directory}/${STATE_FILE}`)) throw diskFull(directory);
}

/** Flushes the parent directories at the first start, so that a power failure cannot undo their creation. */
export async function syncParents(directory: string): Promise<void> {
  const parents: string[] = [];
  for (let path = directory; path !== dirname(path); path = dirname(path)) parents.push(dirname(path));
  // Errors are ignored: a parent that this process cannot open was not created by it, so it needs no flush.
  await Promise.all(parents.map((path) => systemFiles.syncDirectory(path).catch(() => {})));
}

/** Also returns true if the file system does not report its space. */
export async function hasSpace(directory: string, bytes: number): Promise<boolean> {
  const space = await new Promise<DiskSpace | undefined>((resolve) =>
    systemFiles.space(directory, (_, space) => resolve(space)),
  );
  return space === undefined || space.usable >= bytes;
}

export function diskFull(directory: string): StartRefused {
  return new TemporaryStartFailure(
    `the disk of ${directory} is full`,
    'free some disk space, then start this node again',
  );
}

/** Keys are text. LMDB's binding would decode other bytes as numbers or lists. The store verifies the values. */
const isRow: RowCheck = ({ page, start, length }) =>
  length > 0 && page.subarray(start, start + length).every((byte) => byte >= 0x20);

async function checkStateFile(directory: string, names: readonly string[]): Promise<void> {
  const path = `${directory}/${STATE_FILE}`;
  const isFirst = !names.some((name) => /-\d+$/.test(name)); // no replica exists, so an empty file has lost nothing
  const inspect = async () => {
    const file = (await systemFiles.readFile(path)) ?? Buffer.alloc(0);
    return { file, corruption: file.length > 0 ? findCorruption(file, isRow) : isFirst ? undefined : 'it is empty' };
  };
  const { file, corruption } = await inspect();
  // Report corruption only if a second read finds the same bytes. Otherwise another process is writing the file, which
  // the later check of the directory lock reports.
  if (corruption !== undefined && (await inspect()).file.equals(file)) throw corruptState(directory, corruption);
}

export function corruptState(directory: string, corruption: string): StartRefused {
  return new StartRefused(`${directory}/${STATE_FILE} is corrupt: ${corruption}`, lostStateHint(directory));
}
