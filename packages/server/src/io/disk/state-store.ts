import { setImmediate, setTimeout } from 'node:timers/promises';
import { getSystemErrorName } from 'node:util';
import {
  INSTALL_PARTS,
  type IoDone,
  type IoError,
  missingPart,
  pushAll,
  StartRefused,
  type StateStore,
} from '@moldau/core';
import type { RootDatabase } from 'lmdb';
import { ioError } from './io-error.ts';
import {
  damagedState,
  hasRoom,
  prepareStateDirectory,
  RESERVE_BYTES,
  STATE_FILE,
  syncParents,
} from './state-directory.ts';

/** What becomes durable together; all that one call writes is in one of them. */
interface Transaction {
  /** The newest value by key; undefined: removed. */
  readonly changes: Map<string, string | undefined>;
  readonly waiting: IoDone[];
  /** It is on its way into the file and takes no more. */
  sealed: boolean;
}

/** Loaded with this module, and missed only when a node starts. */
const lmdb = import('lmdb').catch((cause) => new StartRefused(missingPart('lmdb'), INSTALL_PARTS, cause));
const RETRY_MS = 1000;
/**
 * A transaction takes no more once it has so many. They are handed over in one turn of the loop, and when they are durable all
 * who waited are told in one: a deleted topic has thousands.
 */
const CHANGES_PER_TRANSACTION = 500;

/**
 * The StateStore in an LMDB file, which gets transactions of all that was written while the last one was flushed. Until then
 * the changes are in memory, so that every write shows at once. Opening it locks the directory for this process.
 */
export class LmdbStateStore implements StateStore {
  readonly #directory: string;
  readonly #database: RootDatabase<string, string>;
  /** The oldest first. */
  readonly #unflushed: Transaction[] = [];
  #committing: Promise<void> | undefined;
  /** After a failed flush nobody knows what the file holds. Only a full disk is asked again. */
  #failure: IoError | undefined;
  #isFull = false;
  #closing = false;

  private constructor(directory: string, database: RootDatabase<string, string>) {
    this.#directory = directory;
    this.#database = database;
  }

  /** Throws a StartRefused when another process uses the directory, or when this one may not. */
  static async open(directory: string): Promise<LmdbStateStore> {
    const loaded = await lmdb;
    if (loaded instanceof StartRefused) throw loaded;
    await prepareStateDirectory(directory);
    const database = loaded.open<string, string>({
      path: `${directory}/${STATE_FILE}`,
      encoding: 'string',
      eventTurnBatching: false, // it has promises that nobody holds: should one fail, the process would end
      overlappingSync: false, // a promise of lmdb then means flushed, not merely visible
    });
    try {
      lockDirectory(database, directory);
    } catch (error) {
      await database.close();
      throw error;
    }
    if (database.getKeysCount({ limit: 1 }) === 0) await Promise.all([reserve(database), syncParents(directory)]);
    return new LmdbStateStore(directory, database);
  }

  get(key: string): unknown {
    const newest = this.#newest(key);
    const json = newest === undefined ? this.#database.get(key) : newest.get(key);
    if (json === undefined) return undefined;
    try {
      return JSON.parse(json);
    } catch {
      throw damagedState(this.#directory, `its row ${key} cannot be read`);
    }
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
      // As text, so that nobody shares an object with the store.
      const json = value === undefined ? undefined : JSON.stringify(value);
      const newest = this.#isFull ? this.#newest(key) : undefined;
      // Whoever was told of a full disk tries again, perhaps for hours.
      if (newest === undefined || newest.get(key) !== json) transaction.changes.set(key, json);
    }
    if (flushed) transaction.waiting.push(flushed);
    this.#committing ??= this.#commit();
  }

  async close(): Promise<void> {
    this.#closing = true;
    await this.#committing;
    await this.#database.close();
  }

  /** The changes not yet flushed that have the newest value. */
  #newest(key: string): Transaction['changes'] | undefined {
    return this.#unflushed.findLast(({ changes }) => changes.has(key))?.changes;
  }

  /** Group commit: what is written while one transaction is flushed goes into the next. */
  async #commit(): Promise<void> {
    await setImmediate(); // all of this turn of the loop shares the first one
    for (let next = this.#unflushed[0]; next !== undefined; next = this.#unflushed[0]) {
      next.sealed = true;
      const error = this.#failure ?? (await this.#flush(next.changes));
      if (error?.code === 'ENOSPC') {
        this.#isFull = true;
        // There is no room for later ones either, and none may overtake this one.
        for (const { waiting } of this.#unflushed) for (const flushed of waiting.splice(0)) flushed(error);
        if (this.#closing) break;
        await setTimeout(RETRY_MS, undefined, { ref: false });
        continue;
      }
      this.#isFull = false;
      this.#failure = error;
      this.#database.resetReadTxn(); // or the next read might still see the file as it was
      this.#unflushed.shift();
      for (const flushed of next.waiting) flushed(error ?? null);
    }
    this.#committing = undefined;
  }

  async #flush(changes: ReadonlyMap<string, string | undefined>): Promise<IoError | undefined> {
    try {
      await this.#database.batch(() => {
        for (const [key, json] of changes) {
          if (json === undefined) void this.#database.remove(key);
          else void this.#database.put(key, json);
        }
      });
      return undefined;
    } catch (error) {
      const cause = await causeOf(error as Error);
      // Where only a part of a write found room, lmdb speaks of a broken disk.
      return cause.code === 'EIO' && !(await hasRoom(this.#directory, RESERVE_BYTES))
        ? { ...cause, code: 'ENOSPC' }
        : cause;
    }
  }
}

/** lmdb hides the reason in another promise, with the number of the system error as its code. */
async function causeOf(error: Error & { commitError?: Promise<unknown> }): Promise<IoError> {
  const cause = (await error.commitError?.then(undefined, (reason) => reason)) ?? error;
  const number = Number(cause.code);
  return ioError(number > 0 ? Object.assign(cause, { code: getSystemErrorName(-number) }) : cause);
}

/**
 * LMDB notes every process that reads in its lock file, and forgets the notes when the first process opens it: whoever is
 * noted before we have read is alive. This holds after a crash, and between containers that share a volume.
 */
function lockDirectory(database: RootDatabase<string, string>, directory: string): void {
  const others = readers(database);
  if (others.length === 0) {
    database.get(''); // puts us on the list
    const now = readers(database);
    if (now.length === 1) return;
    pushAll(
      others,
      now.filter((pid) => pid !== process.pid),
    );
  }
  const hint = 'stop it first, or give this node a directory of its own (log.dirs)';
  throw new StartRefused(`${directory} is in use by process ${others[0]}`, hint);
}

function readers(database: RootDatabase<string, string>): number[] {
  return [...database.readerList().matchAll(/^ *(\d+) /gm)].map(([, pid]) => Number(pid));
}

async function reserve(database: RootDatabase<string, string>): Promise<void> {
  await database.put('reserve', 'x'.repeat(RESERVE_BYTES));
  await database.remove('reserve');
}
