import { setImmediate, setTimeout } from 'node:timers/promises';
import {
  type IoDone,
  type IoError,
  missingPart,
  StartRefused,
  type StateStore,
  TemporaryStartFailure,
} from '@moldau/core';
import { commitFailure, FLUSHED_WRITES, lockOrFindOwner } from '@moldau/core/lmdb';
import type { RootDatabase } from 'lmdb';
import { ioError } from './io-error.ts';
import {
  corruptState,
  diskFull,
  hasSpace,
  prepareStateDirectory,
  RESERVE_BYTES,
  STATE_FILE,
  syncParents,
} from './state-directory.ts';
import { decodeRow, encodeRow, hasChecksum } from './state-rows.ts';

/** Changes that become durable together. The changes of one `write` call are never split. */
interface Transaction {
  /** The newest value of each key. Undefined means that the key was removed. */
  readonly changes: Map<string, string | undefined>;
  readonly waiting: IoDone[];
  /** Set once the commit has begun. A sealed transaction accepts no more changes. */
  sealed: boolean;
}

/** Loaded with this module. A missing addon is reported only when a node starts. */
const lmdb = import('lmdb').catch((cause) => {
  const { what, hint } = missingPart('lmdb', cause);
  return new StartRefused(what, hint, cause);
});
const RETRY_MS = 1000;
/** The file grows ahead of need only if the disk keeps this much room. */
const SPARE_BYTES = 4 * RESERVE_BYTES;
const NO_SPACE: IoError = { code: 'ENOSPC', message: `the disk has no space for a change of ${STATE_FILE}` };
const CLOSED: IoError = { code: 'EBADF', message: `${STATE_FILE} is closed` };
/** This row is not JSON. It remains if the process ends while it reserves space. */
const RESERVE_KEY = 'reserve';
/**
 * A transaction accepts no more changes once it has this many. Passing its changes to LMDB and calling its callbacks
 * block the event loop, and deleting a topic causes thousands of changes.
 */
const CHANGES_PER_TRANSACTION = 500;
/** The branch pages and the list of free pages that a commit writes besides its rows. */
const OVERHEAD_PAGES = 16;

interface LmdbStatistics {
  readonly pageSize: number;
  readonly treeBranchPageCount: number;
  readonly treeLeafPageCount: number;
  readonly overflowPages: number;
  readonly lastPageNumber: number;
}

/**
 * The StateStore in an LMDB file. Changes that are written during one flush are committed together in the next. Until
 * then they are kept in memory, so every write is visible at once. Opening the store locks the directory for this
 * process.
 */
export class LmdbStateStore implements StateStore {
  readonly #directory: string;
  readonly #database: RootDatabase<string, string>;
  /** The transactions that are not durable yet, oldest first. */
  readonly #unflushed: Transaction[] = [];
  #committing: Promise<void> | undefined;
  /** After a failed flush the contents of the file are unknown, so all later writes fail. Only ENOSPC is retried. */
  #failure: IoError | undefined;
  #isFull = false;
  #closing = false;

  private constructor(directory: string, database: RootDatabase<string, string>) {
    this.#directory = directory;
    this.#database = database;
  }

  /** Throws if another process uses the directory, if this process cannot use it, or if a row is corrupt. */
  static async open(directory: string): Promise<LmdbStateStore> {
    const loaded = await lmdb;
    if (loaded instanceof StartRefused) throw loaded;
    await prepareStateDirectory(directory);
    const database = loaded.open<string, string>({
      path: `${directory}/${STATE_FILE}`,
      encoding: 'string',
      ...FLUSHED_WRITES,
    });
    let unprotected: [string, unknown][];
    try {
      lockDirectory(database, directory);
      unprotected = verifyRows(database, directory);
    } catch (error) {
      await database.close();
      throw error;
    }
    const store = new LmdbStateStore(directory, database);
    if (database.getKeysCount({ limit: 1 }) === 0) await Promise.all([store.#reserveFirst(), syncParents(directory)]);
    // The rows grow, and must not take the space that a node with a full disk needs for its votes.
    if (unprotected.length > 0 && (await hasSpace(directory, RESERVE_BYTES)))
      for (const row of unprotected) store.write([row]);
    return store;
  }

  async #reserveFirst(): Promise<void> {
    const error = await this.#attempt(() => reserve(this.#database, RESERVE_BYTES));
    if (error === undefined) return;
    await this.close();
    if (error.code === 'ENOSPC') throw diskFull(this.#directory);
    throw new StartRefused(`cannot write ${this.#directory}/${STATE_FILE}: ${error.message}`, 'check its disk');
  }

  get(key: string): unknown {
    const newest = this.#newest(key);
    const row = newest === undefined ? this.#database.get(key) : newest.get(key);
    return row === undefined ? undefined : valueIn(this.#directory, key, row);
  }

  *entries(prefix: string): Generator<[string, unknown]> {
    const keys = new Set(this.#database.getKeys({ start: prefix, end: `${prefix}\uffff` }));
    for (const { changes } of this.#unflushed)
      for (const key of changes.keys()) if (key.startsWith(prefix)) keys.add(key);
    for (const key of [...keys].sort()) {
      const value = this.get(key);
      if (value !== undefined) yield [key, value];
    }
  }

  write(changes: readonly (readonly [key: string, value: unknown])[], flushed?: IoDone): void {
    let transaction = this.#unflushed.at(-1);
    if (transaction === undefined || transaction.sealed || transaction.changes.size >= CHANGES_PER_TRANSACTION) {
      transaction = { changes: new Map(), waiting: [], sealed: false };
      this.#unflushed.push(transaction);
    }
    for (const [key, value] of changes) {
      // Stored as text, so that the caller shares no object with the store.
      const json = value === undefined ? undefined : JSON.stringify(value);
      const newest = this.#isFull ? this.#newest(key) : undefined;
      // Callers retry on a full disk, perhaps for hours. Do not queue the same value again.
      if (newest === undefined || newest.get(key) !== json) transaction.changes.set(key, json);
    }
    if (flushed) transaction.waiting.push(flushed);
    this.#committing ??= this.#commit();
  }

  async close(): Promise<void> {
    this.#closing = true;
    await this.#committing;
    this.#failure ??= CLOSED;
    await this.#database.close();
  }

  /** Returns the unflushed changes that hold the newest value of the key. */
  #newest(key: string): Transaction['changes'] | undefined {
    return this.#unflushed.findLast(({ changes }) => changes.has(key))?.changes;
  }

  /** Group commit: changes that are written during one flush go into the next transaction. */
  async #commit(): Promise<void> {
    await setImmediate(); // the writes of this event-loop iteration share the first transaction
    for (let next = this.#unflushed[0]; next !== undefined; next = this.#unflushed[0]) {
      next.sealed = true;
      const error = this.#failure ?? (await this.#flush(next.changes));
      if (error?.code === 'ENOSPC') {
        this.#isFull = true;
        // Later transactions have no space either, and none may overtake this one.
        for (const { waiting } of this.#unflushed) for (const flushed of waiting.splice(0)) flushed(error);
        if (this.#closing) break;
        await setTimeout(RETRY_MS, undefined, { ref: false });
        continue;
      }
      this.#isFull = false;
      this.#failure = error;
      this.#database.resetReadTxn(); // otherwise the next read might see the old snapshot
      this.#unflushed.shift();
      for (const flushed of next.waiting) flushed(error ?? null);
      if (error === undefined && !this.#closing) await this.#growReserve();
    }
    this.#committing = undefined;
  }

  get #usage(): { readonly pageBytes: number; readonly usedBytes: number; readonly freeBytes: number } {
    const statistics = this.#database.getStats() as LmdbStatistics;
    const { pageSize, treeBranchPageCount, treeLeafPageCount, overflowPages, lastPageNumber } = statistics;
    const usedPages = treeBranchPageCount + treeLeafPageCount + overflowPages;
    // No check covers these counters, so a changed bit can make them exceed the file.
    const usedBytes = usedPages > lastPageNumber ? 0 : usedPages * pageSize;
    return { pageBytes: pageSize, usedBytes, freeBytes: lastPageNumber * pageSize - usedBytes };
  }

  /**
   * Keeps enough free pages in the file to rewrite all rows on a full disk. That takes twice their size, because the pages
   * that one commit frees are not available to the next.
   */
  async #growReserve(): Promise<void> {
    const { usedBytes, freeBytes } = this.#usage;
    if (freeBytes >= 2 * usedBytes + RESERVE_BYTES / 2) return;
    const bytes = 2 * usedBytes + RESERVE_BYTES;
    if (!(await hasSpace(this.#directory, bytes + SPARE_BYTES))) return;
    // After a crash, the row of an earlier attempt may still be there, and count as used.
    const isLeftOver = this.#database.doesExist(RESERVE_KEY);
    const error = await this.#attempt(() =>
      isLeftOver ? this.#database.remove(RESERVE_KEY) : reserve(this.#database, bytes),
    );
    if (error?.code !== 'ENOSPC') this.#failure = error;
    this.#database.resetReadTxn();
  }

  /** LMDB prints each failed write to stderr, so it gets no commit that cannot succeed. */
  async #flush(changes: ReadonlyMap<string, string | undefined>): Promise<IoError | undefined> {
    const { pageBytes, usedBytes, freeBytes } = this.#usage;
    let bytes = Math.min(changes.size * pageBytes, usedBytes) + OVERHEAD_PAGES * pageBytes;
    for (const [key, json] of changes) bytes += key.length + (json?.length ?? 0);
    if ((this.#isFull || freeBytes < bytes) && !(await hasSpace(this.#directory, bytes))) return NO_SPACE;
    return await this.#attempt(() =>
      this.#database.batch(() => {
        for (const [key, json] of changes) {
          if (json === undefined) void this.#database.remove(key);
          else void this.#database.put(key, encodeRow(key, json));
        }
      }),
    );
  }

  async #attempt(commit: () => Promise<unknown>): Promise<IoError | undefined> {
    try {
      await commit();
      return undefined;
    } catch (error) {
      const cause = ioError(await commitFailure(error as Error));
      // LMDB reports a partial write on a full disk as EIO.
      return cause.code === 'EIO' && !(await hasSpace(this.#directory, RESERVE_BYTES))
        ? { ...cause, code: 'ENOSPC' }
        : cause;
    }
  }
}

function valueIn(directory: string, key: string, row: string): unknown {
  const value = decodeRow(key, row);
  if (value === undefined) throw corruptState(directory, `its row ${key} cannot be read`);
  return value;
}

/** Reads every row, because a row whose key has changed would otherwise just be missing. Returns those without a checksum. */
function verifyRows(database: RootDatabase<string, string>, directory: string): [string, unknown][] {
  const unprotected: [string, unknown][] = [];
  for (const { key, value: row } of database.getRange()) {
    if (key === RESERVE_KEY) continue;
    const value = valueIn(directory, key, row);
    if (!hasChecksum(row)) unprotected.push([key, value]);
  }
  return unprotected;
}

/** Throws if another process has the store open. */
function lockDirectory(database: RootDatabase<string, string>, directory: string): void {
  const owner = lockOrFindOwner(database);
  if (owner === undefined) return;
  const hint = 'stop it first, or give this node a directory of its own (log.dirs)';
  throw new TemporaryStartFailure(`${directory} is in use by process ${owner}`, hint);
}

/** Leaves this many bytes of free pages in the file. */
async function reserve(database: RootDatabase<string, string>, bytes: number): Promise<void> {
  await database.put(RESERVE_KEY, 'x'.repeat(bytes));
  await database.remove(RESERVE_KEY);
}
