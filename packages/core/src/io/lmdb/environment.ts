import { linkSync, rmSync, writeFileSync } from 'node:fs';
import { getSystemErrorName } from 'node:util';

/** Options for the `open` function of lmdb. */
export const FLUSHED_WRITES = {
  eventTurnBatching: false, // it creates promises whose rejection would be unhandled
  overlappingSync: false, // so that a resolved write is flushed, not merely visible
} as const;

/** More than LMDB needs for its table of readers. */
export const LOCK_BYTES = 16 * 1024;

interface Database {
  get(key: string): unknown;
  readerList(): string;
}

/**
 * Locks a database that was just opened, or returns the id of the process that has it open. LMDB lists every reading
 * process in its lock file, and resets that list when no other process has the file open. So any reader that is listed
 * before this process has read is alive. This holds after a crash, and between containers that share a volume.
 */
export function lockOrFindOwner(database: Database): number | undefined {
  const [owner] = readers(database);
  if (owner !== undefined) return owner;
  database.get(''); // adds this process to the list of readers
  const now = readers(database);
  return now.length === 1 ? undefined : (now.find((pid) => pid !== process.pid) ?? process.pid);
}

function readers(database: Database): number[] {
  return [...database.readerList().matchAll(/^ *(\d+) /gm)].map(([, pid]) => Number(pid));
}

/**
 * Creates the lock file of the database at `path` with its space allocated, and returns false if the disk is full. LMDB
 * would create a sparse file, and crash on a full disk when it fills it. The hard link makes the file appear atomically.
 */
export function writeLockFile(path: string): boolean {
  const temporary = `${path}-lock.${process.pid}`;
  try {
    writeFileSync(temporary, Buffer.alloc(LOCK_BYTES));
    linkSync(temporary, `${path}-lock`);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ENOSPC';
  } finally {
    rmSync(temporary, { force: true });
  }
}

/**
 * Returns the cause of a failed write, which the lmdb package puts in a second promise. Its code is the name of an
 * errno, or one of LMDB's own negative numbers.
 */
export async function commitFailure(error: Error & { commitError?: Promise<unknown> }): Promise<NodeJS.ErrnoException> {
  const cause = (await error.commitError?.then(undefined, (reason) => reason)) ?? error;
  const number = Number(cause.code);
  return number > 0 ? Object.assign(cause, { code: getSystemErrorName(-number) }) : cause;
}
