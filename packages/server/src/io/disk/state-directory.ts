import { linkSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { type DiskSpace, StartRefused } from '@moldau/core';
import { systemFiles } from './file-system.ts';
import { findDamage } from './state-file.ts';
import { usableDirectory } from './usable-directory.ts';

export const STATE_FILE = 'state.mdb';
/** Freed again at once, it leaves room in the file for votes and epochs when the disk is full. */
export const RESERVE_BYTES = 1024 * 1024;
/** More than LMDB needs for the processes that may read at once. */
const LOCK_BYTES = 16 * 1024;
/** The reserve, the lock, and what LMDB begins with. */
const FIRST_BYTES = RESERVE_BYTES + 4 * LOCK_BYTES;

/**
 * Makes the directory fit for LMDB, which maps its files into memory: where one is broken, or its disk full, the process would
 * end by a signal. Throws a StartRefused instead.
 */
export async function prepareStateDirectory(directory: string): Promise<void> {
  const names = usableDirectory(directory, STATE_FILE);
  if (names.includes(STATE_FILE)) await refuseDamaged(directory, names);
  else if (!(await hasRoom(directory, FIRST_BYTES))) throw full(directory);
  if (!names.includes(`${STATE_FILE}-lock`)) writeLockFile(directory);
}

/** At the first start: whoever made the directory and those it lies in, a power cut must not undo that. */
export async function syncParents(directory: string): Promise<void> {
  const parents: string[] = [];
  for (let path = directory; path !== dirname(path); path = dirname(path)) parents.push(dirname(path));
  await Promise.all(parents.map((path) => systemFiles.syncDirectory(path).catch(() => {}))); // one that we may not read was there before
}

/** True where the file system does not tell. */
export async function hasRoom(directory: string, bytes: number): Promise<boolean> {
  const space = await new Promise<DiskSpace | undefined>((resolve) =>
    systemFiles.space(directory, (_, space) => resolve(space)),
  );
  return space === undefined || space.usable >= bytes;
}

function full(directory: string): StartRefused {
  return new StartRefused(`the disk of ${directory} is full`, 'make room, then start this node again');
}

async function refuseDamaged(directory: string, names: readonly string[]): Promise<void> {
  const path = `${directory}/${STATE_FILE}`;
  const isFirst = !names.some((name) => /-\d+$/.test(name)); // a start that ended before there was anything to know
  const look = async () => {
    const file = (await systemFiles.readFile(path)) ?? Buffer.alloc(0);
    return { file, damage: file.length > 0 ? findDamage(file) : isFirst ? undefined : 'it is empty' };
  };
  const { file, damage } = await look();
  // Where another process writes, a look may see half of a change; LMDB will tell who that is.
  if (damage !== undefined && (await look()).file.equals(file)) throw damagedState(directory, damage);
}

export function damagedState(directory: string, damage: string): StartRefused {
  const hint = `while all other voters run, empty ${directory}, and this node will copy everything from them`;
  return new StartRefused(`${directory}/${STATE_FILE} is damaged: ${damage}`, hint);
}

/** LMDB would leave a hole, which a full disk cannot fill later. Linked, so that it is there whole or not at all. */
function writeLockFile(directory: string): void {
  const path = `${directory}/${STATE_FILE}-lock`;
  const aside = `${path}.${process.pid}`;
  try {
    writeFileSync(aside, Buffer.alloc(LOCK_BYTES));
    linkSync(aside, path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOSPC') throw full(directory);
  } finally {
    rmSync(aside, { force: true });
  }
}
