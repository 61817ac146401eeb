import { hash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { access, constants, mkdir, readdir, truncate } from 'node:fs/promises';
import { dirname, join, resolve, sep } from 'node:path';
import { doubtAboutDirectory, Slots } from '@moldau/core';
import { lockOrFindOwner } from '@moldau/core/lmdb';
import type { OpenStateDirectory, StateDirectory, StateFile } from '../state/state-file.ts';
import { explained, unusable } from './disk-errors.ts';
import { type Database, isCorrupt, openDatabase, removeDatabase } from './lmdb-files.ts';
import { LmdbStateFile } from './lmdb-state-file.ts';

/** An empty database, whose only reader owns the directory. */
const OWNER_FILE = 'owner';
const EXTENSION = '.mdb';
/** One file is read from the disk while the pages of another are checked. */
const CHECKS_MAX = 2;

export const openStateDirectory: OpenStateDirectory = async (path, name) => {
  const doubt = existsSync(path) ? undefined : doubtAboutDirectory(path.replaceAll(sep, '/'), existsSync);
  if (doubt !== undefined) throw unusable(path, 'the stateDir is probably a mistake', doubt);
  const directory = resolve(path, fileName(name));
  try {
    await makeDirectory(directory);
    await access(directory, constants.R_OK | constants.W_OK);
    return new LmdbStateDirectory(directory, await lock(directory));
  } catch (error) {
    throw explained(error, directory);
  }
};

/** Node's recursive `mkdir` reports a read-only or full disk as ENOENT. */
async function makeDirectory(path: string): Promise<void> {
  const parent = dirname(path);
  if (parent !== path && !existsSync(parent)) await makeDirectory(parent);
  await mkdir(path).catch((error) => {
    if (error.code !== 'EEXIST') throw error;
  });
}

async function lock(directory: string): Promise<Database> {
  const path = join(directory, OWNER_FILE);
  if (await isCorrupt(path)) await truncate(path); // Deleting it would hide a running owner.
  const database = await openDatabase(path);
  const owner = lockOrFindOwner(database);
  if (owner === undefined) return database;
  await database.close();
  const user = owner === process.pid ? `another run or table of process ${owner}` : `process ${owner}`;
  throw unusable(directory, `it is in use by ${user}`, 'stop that first, or give each its own stateDir');
}

/** Replaces a name that is too long for a file, or that has a meaning in a path. */
function fileName(name: string): string {
  if (/^\w[\w.-]{0,199}$/.test(name)) return name;
  return `${name.slice(0, 100).replaceAll(/[^\w-]/g, '_')}~${hash('sha256', name)}`;
}

class LmdbStateDirectory implements StateDirectory {
  readonly #path: string;
  readonly #lock: Database;
  readonly #lockedAt = performance.now();
  readonly #files = new Map<string, LmdbStateFile>();
  /** The change time of each file that was checked, until it is opened. */
  readonly #checked = new Map<string, number | undefined>();
  readonly #calls = new Slots(1);
  #closing: Promise<void> | undefined;

  constructor(path: string, lock: Database) {
    this.#path = path;
    this.#lock = lock;
    // The check of large files takes seconds, in which a restarted process would only wait for its group.
    this.#inTurn(async () => {
      const slots = new Slots(CHECKS_MAX);
      const check = (file: string) =>
        slots.run(async () => this.#closing !== undefined || (await this.#removeIfCorrupt(file)));
      await Promise.allSettled((await this.#list()).map(check));
    }).catch(() => {}); // `open` meets the same error.
  }

  /** Closes an earlier handle of the file. */
  open(name: string): Promise<StateFile> {
    return this.#inTurn(async () => {
      const path = join(this.#path, fileName(name) + EXTENSION);
      await this.#files.get(path)?.close();
      await this.#removeIfCorrupt(path);
      const file = await LmdbStateFile.open(path);
      this.#checked.delete(path);
      this.#files.set(path, file);
      return file;
    });
  }

  removeUnused(forMs: number): Promise<void> {
    return this.#inTurn(async () => {
      for (const path of await this.#list()) {
        const { closedAt } = this.#files.get(path) ?? { closedAt: this.#lockedAt };
        if (closedAt === undefined || performance.now() - closedAt < forMs) continue;
        await removeDatabase(path);
        this.#files.delete(path);
      }
    });
  }

  close(): Promise<void> {
    this.#closing ??= this.#inTurn(async () => {
      await Promise.all(Array.from(this.#files.values(), (file) => file.close()));
      await this.#lock.close();
    });
    return this.#closing;
  }

  async #removeIfCorrupt(path: string): Promise<void> {
    const changedAt = statSync(path, { throwIfNoEntry: false })?.ctimeMs;
    if (changedAt !== this.#checked.get(path) && (await isCorrupt(path))) await removeDatabase(path);
    this.#checked.set(path, changedAt);
  }

  async #list(): Promise<string[]> {
    return (await readdir(this.#path)).flatMap((name) => (name.endsWith(EXTENSION) ? join(this.#path, name) : []));
  }

  /** Runs after all earlier calls, so that no file is deleted or unlocked while it is being opened. */
  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.#closing) return Promise.reject(unusable(this.#path, 'the directory is closed', 'open it again'));
    return this.#calls.run(work).catch((error) => Promise.reject(explained(error, this.#path)));
  }
}
