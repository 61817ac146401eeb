import { statfsSync } from 'node:fs';
import { dirname } from 'node:path';
import { isUsageError, usageError } from '@moldau/client/internal';
import { CorruptStateError } from '../state/corrupt-state-error.ts';

/** A disk with less free space counts as full. */
const FREE_BYTES_MIN = 1024 * 1024;
const ANOTHER = 'or choose another stateDir';

export function unusable(path: string, cause: string, remedy: string): Error {
  return usageError('INVALID_CONFIG', `cannot keep local state in ${path}: ${cause}`, remedy);
}

export function diskFull(path: string): Error {
  return unusable(path, 'the disk is full', `free some disk space, ${ANOTHER}`);
}

export function corrupt(path: string, cause: string): CorruptStateError {
  return new CorruptStateError(`${path} is corrupt: ${cause}`);
}

/** Whether the disk has no room for this many bytes. Returns false if the file system does not report its space. */
export function isDiskFull(path: string, bytes = 0): boolean {
  try {
    const { blocks, bavail, bsize } = statfsSync(dirname(path));
    return blocks > 0 && bavail * bsize < FREE_BYTES_MIN + bytes;
  } catch {
    return false;
  }
}

/** Turns an error of the file system or of LMDB into one of the two kinds that a StateFile throws. */
export function explained(error: unknown, path: string): Error {
  if (error instanceof CorruptStateError || isUsageError(error)) return error as Error;
  const { code, message } = error as NodeJS.ErrnoException;
  if (message.startsWith('MDB_')) return corrupt(path, message);
  // LMDB reports a partial write on a full disk as EIO.
  if (code === 'ENOSPC' || code === 'EDQUOT' || (code === 'EIO' && isDiskFull(path))) return diskFull(path);
  if (code === 'EROFS') return unusable(path, 'the file system is read-only', `mount it for writing, ${ANOTHER}`);
  if (code === 'ENOTDIR')
    return unusable(path, 'a part of this path is a file, not a directory', `remove that file, ${ANOTHER}`);
  if (code === 'EACCES' || code === 'EPERM')
    return unusable(path, 'this user may not write there', `change its owner or permissions, ${ANOTHER}`);
  return unusable(path, message, `check the disk and the limits of this process, ${ANOTHER}`);
}
