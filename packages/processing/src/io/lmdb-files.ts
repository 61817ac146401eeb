// LMDB kills the process with a signal when a file is corrupt or cannot be written, so these functions look first.
import { accessSync, constants, existsSync, readSync, statSync } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import { missingPart } from '@moldau/core';
import { checkPages, FLUSHED_WRITES, writeLockFile } from '@moldau/core/lmdb';
import type { RootDatabase } from 'lmdb';
import { diskFull, isDiskFull, unusable } from './disk-errors.ts';
import { hasValidKey } from './lmdb-rows.ts';

export type Database = RootDatabase<Buffer, string>;

/**
 * A file with this suffix has a byte for each write that has begun since one last ended. Corruption that no check finds
 * can crash a write, so a database is rebuilt after STRIKES_MAX such writes.
 */
export const STRIKES = '-strikes';
export const STRIKES_MAX = 3;

const PAGES_PER_TURN = 512;
const READ_BYTES = 1024 * 1024;

export async function openDatabase(path: string, options: object = {}): Promise<Database> {
  const lmdb = await import('lmdb').catch((cause) => {
    const { what, hint } = missingPart('lmdb', cause);
    throw unusable(path, what, hint);
  });
  if (sizeOf(path) === 0 && isDiskFull(path)) throw diskFull(path);
  if (existsSync(`${path}-lock`)) accessSync(`${path}-lock`, constants.R_OK | constants.W_OK);
  else if (!writeLockFile(path)) throw diskFull(path);
  await (await open(path, 'a+')).close();
  return lmdb.open<Buffer, string>({ path, noSubdir: true, encoding: 'binary', ...FLUSHED_WRITES, ...options });
}

export async function removeDatabase(path: string): Promise<void> {
  for (const suffix of ['', '-lock', STRIKES]) await rm(path + suffix, { force: true });
}

/** Returns 0 for a missing file. */
export function sizeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}

/** Checks the structure and all keys. A missing or empty file is a new database. */
export async function isCorrupt(path: string): Promise<boolean> {
  const length = sizeOf(path);
  if (length === 0) return false;
  const file = await open(path);
  try {
    // The check jumps through the file, which is slow unless a sequential read has filled the page cache.
    const chunk = Buffer.allocUnsafe(Math.min(length, READ_BYTES));
    for (let at = 0; at < length; at += chunk.length) await file.read(chunk, 0, chunk.length, at);
    const subarray = (start: number, end: number) => {
      const bytes = Buffer.allocUnsafe(end - start);
      readSync(file.fd, bytes, 0, bytes.length, start);
      return bytes;
    };
    let pages = 0;
    for (const corruption of checkPages({ length, subarray }, hasValidKey)) {
      if (corruption !== undefined) return true;
      if (++pages % PAGES_PER_TURN === 0) await setImmediate();
    }
    return false;
  } finally {
    await file.close();
  }
}
