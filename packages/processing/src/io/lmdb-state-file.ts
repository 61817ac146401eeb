import { writeFileSync } from 'node:fs';
import { appendFile, rm } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import { getOrCreate, Slots } from '@moldau/core';
import { commitFailure } from '@moldau/core/lmdb';
import { type Binary, toBinary, toBuffer } from '../state/binary.ts';
import { CorruptStateError } from '../state/corrupt-state-error.ts';
import type { Changes, Entry, KeyTimer, StateFile } from '../state/state-file.ts';
import { corrupt, explained, isDiskFull, unusable } from './disk-errors.ts';
import { type Database, openDatabase, removeDatabase, STRIKES, STRIKES_MAX, sizeOf } from './lmdb-files.ts';
import {
  ENTRY_PREFIX_BYTES,
  encodeRow,
  entryKey,
  entryOf,
  FORMAT_VERSION,
  HEADER_KEY,
  hasValidValue,
  type KeyRange,
  keyEncoder,
  rangesOf,
  realKeyOf,
  type StoreRanges,
  TIMER_PREFIX_BYTES,
  timerKey,
  timerOf,
} from './lmdb-rows.ts';

interface Header {
  readonly version: number;
  readonly checkpoint: string;
  /** A store's number is its index. */
  readonly stores: readonly string[];
}

/** A missing row deletes the key. */
type RowChange = readonly [rowKey: string, row?: Buffer];

const CHANGES_PER_TURN = 2000;
const KEYS_PER_SCAN = 1000;
/** Generous bounds for the pages that the change of a row copies, and for the space of a new row per byte. */
const COPIED_BYTES_PER_ROW = 16 * 1024;
const SPACE_PER_BYTE = 4;

export class LmdbStateFile implements StateFile {
  readonly #path: string;
  #database: Database | undefined;
  #stores = new Map<string, StoreRanges>();
  #corruption: CorruptStateError | undefined;
  readonly #changes = new Slots(1);
  #closing: Promise<void> | undefined;
  /** By `performance.now()`. Undefined while the file is open. */
  closedAt: number | undefined;
  checkpoint: string | undefined;
  bytes = 0;

  private constructor(path: string) {
    this.#path = path;
  }

  static async open(path: string): Promise<LmdbStateFile> {
    const file = new LmdbStateFile(path);
    try {
      if (sizeOf(path + STRIKES) >= STRIKES_MAX || !(await file.#load())) await file.clear();
      return file;
    } catch (error) {
      await file.close();
      throw explained(error, path);
    }
  }

  get(store: string, key: Binary): Entry | undefined {
    const ranges = this.#rangesOf(store);
    const row = ranges && this.#row(entryKey(ranges, key));
    return row && entryOf(row);
  }

  /** It holds no cursor while it is suspended, because an old snapshot keeps LMDB from reusing pages. */
  *entries(store: string): Generator<readonly [Binary, Entry]> {
    const ranges = this.#rangesOf(store);
    if (ranges === undefined) return;
    const scan = (after?: string) => this.#rowKeys(ranges.entries, after, KEYS_PER_SCAN);
    for (let rowKeys = scan(); rowKeys.length > 0; rowKeys = scan(rowKeys.at(-1)))
      for (const rowKey of rowKeys) {
        const row = this.#row(rowKey);
        if (row !== undefined) yield [realKeyOf(row, rowKey.slice(ENTRY_PREFIX_BYTES)), entryOf(row)];
        if (this.#rangesOf(store) !== ranges) return; // The file was cleared.
      }
  }

  timers(store: string, after: KeyTimer | undefined, limit: number): KeyTimer[] {
    const ranges = this.#rangesOf(store);
    if (ranges === undefined) return [];
    return this.#rowKeys(ranges.timers, after && timerKey(ranges, after.at, after.key), limit).map((rowKey) => {
      const row = this.#row(rowKey);
      if (row === undefined) throw this.#failure(corrupt(this.#path, 'a timer is missing'));
      return { at: timerOf(row)!, key: realKeyOf(row, rowKey.slice(TIMER_PREFIX_BYTES)) };
    });
  }

  countTimers(store: string): number {
    const ranges = this.#rangesOf(store);
    return ranges === undefined ? 0 : this.#database!.getKeysCount({ ...ranges.timers });
  }

  write(changes: ReadonlyMap<string, Changes>, checkpoint: string): Promise<void> {
    return this.#change(async () => {
      if (this.#corruption) throw this.#corruption;
      const stores = new Map(this.#stores);
      // All rows are encoded first, because lmdb commits the first part of a batch whose callback throws.
      const rows: RowChange[] = [];
      for (const [store, changed] of changes) {
        const ranges = getOrCreate(stores, store, () => rangesOf(stores.size));
        await this.#encode(ranges, changed, rows);
      }
      const header: Header = { version: FORMAT_VERSION, checkpoint, stores: [...stores.keys()] };
      rows.push([HEADER_KEY, encodeRow(HEADER_KEY, '', toBinary(JSON.stringify(header)), undefined)]);
      await this.#commit(rows);
      this.#stores = stores;
      this.checkpoint = checkpoint;
      this.bytes = sizeOf(this.#path);
    });
  }

  clear(): Promise<void> {
    return this.#change(async () => {
      this.#stores = new Map();
      this.checkpoint = undefined;
      this.#corruption = undefined;
      await this.#closeDatabase();
      await removeDatabase(this.#path);
      await this.#load();
    });
  }

  close(): Promise<void> {
    this.#closing ??= this.#change(() => {
      this.closedAt = performance.now();
      return this.#closeDatabase();
    });
    return this.#closing;
  }

  async #closeDatabase(): Promise<void> {
    const database = this.#database;
    this.#database = undefined;
    await database?.close();
  }

  /** Returns false if the header is corrupt or of another version. */
  async #load(): Promise<boolean> {
    this.#database = await openDatabase(this.#path, { keyEncoder });
    this.bytes = sizeOf(this.#path);
    const row = this.#database.getBinary(HEADER_KEY);
    if (row === undefined) return this.#database.getKeysCount({ start: HEADER_KEY }) === 0;
    if (!hasValidValue(row)) return false;
    const { version, checkpoint, stores }: Header = JSON.parse(toBuffer(entryOf(row).value).toString());
    if (version !== FORMAT_VERSION) return false;
    this.checkpoint = checkpoint;
    this.#stores = new Map(stores.map((store, number) => [store, rangesOf(number)]));
    return true;
  }

  async #encode(ranges: StoreRanges, changes: Changes, rows: RowChange[]): Promise<void> {
    const hasTimers = this.#rowKeys(ranges.timers, undefined, 1).length > 0;
    let count = 0;
    for (const [key, entry] of changes) {
      if (++count % CHANGES_PER_TURN === 0) await setImmediate();
      const rowKey = entryKey(ranges, key);
      const old = hasTimers ? this.#row(rowKey) : undefined;
      const oldAt = old && timerOf(old);
      const at = entry?.timerAt;
      rows.push(entry === null ? [rowKey] : [rowKey, encodeRow(rowKey, key, entry.value, at)]);
      if (at === oldAt) continue;
      if (oldAt !== undefined) rows.push([timerKey(ranges, oldAt, key)]);
      if (at === undefined) continue;
      const indexKey = timerKey(ranges, at, key);
      rows.push([indexKey, encodeRow(indexKey, key, '', at)]);
    }
  }

  /**
   * The event loop only queues the rows. A thread of lmdb inserts and flushes them. It keeps the changed pages in a
   * sorted array, so its time grows with the square of their number, which dominates beyond about 20,000.
   */
  async #commit(rows: readonly RowChange[]): Promise<void> {
    const database = this.#database!;
    await appendFile(this.#path + STRIKES, 'x');
    const apply = () => {
      for (const [rowKey, row] of rows) void (row === undefined ? database.remove(rowKey) : database.put(rowKey, row));
    };
    try {
      // lmdb prints the stack of a failure in its thread. So a write that may not fit blocks the event loop instead.
      if (isDiskFull(this.#path, this.#growthMax(rows))) database.transactionSync(apply);
      else await database.batch(apply);
      database.resetReadTxn();
    } catch (error) {
      throw await commitFailure(error as Error);
    } finally {
      if (this.#corruption === undefined) await rm(this.#path + STRIKES, { force: true });
    }
  }

  #growthMax(rows: readonly RowChange[]): number {
    const added = rows.reduce((sum, [rowKey, row]) => sum + rowKey.length + (row?.length ?? 0), 0);
    return Math.min(this.bytes, rows.length * COPIED_BYTES_PER_ROW) + added * SPACE_PER_BYTE;
  }

  /** Runs after all earlier changes. */
  #change(work: () => Promise<void>): Promise<void> {
    return this.#changes.run(async () => {
      this.#checkOpen();
      await work().catch((error) => Promise.reject(this.#failure(error)));
    });
  }

  #checkOpen(): void {
    if (this.closedAt !== undefined) throw unusable(this.#path, 'the file is closed', 'open it again');
  }

  #rangesOf(store: string): StoreRanges | undefined {
    this.#checkOpen();
    return this.#stores.get(store);
  }

  /** The result is valid until the next read. */
  #row(rowKey: string): Buffer | undefined {
    try {
      const bytes: Uint8Array | undefined = this.#database!.getBinaryFast(rowKey);
      if (bytes === undefined) return undefined;
      const row = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
      if (!hasValidValue(row)) throw corrupt(this.#path, 'a row has a wrong checksum');
      return row;
    } catch (error) {
      throw this.#failure(error);
    }
  }

  #rowKeys({ start, end }: KeyRange, after: string | undefined, limit: number): string[] {
    try {
      return [...this.#database!.getKeys({ start: after === undefined ? start : `${after}\0`, end, limit })];
    } catch (error) {
      throw this.#failure(error);
    }
  }

  /** Marks a corrupt file, so that the next start rebuilds it if the error ends this process. */
  #failure(thrown: unknown): Error {
    const error = explained(thrown, this.#path);
    if (!(error instanceof CorruptStateError)) return error;
    this.#corruption = error;
    try {
      writeFileSync(this.#path + STRIKES, 'x'.repeat(STRIKES_MAX));
    } catch {
      // Without the mark, a read finds the corruption again.
    }
    return error;
  }
}
