import { TimeHeap } from '@moldau/core';
import type { Binary } from './binary.ts';
import type { Changes, Entry, KeyTimer, StateFile } from './state-file.ts';

/** How many timers are read from the file at a time. */
const TIMER_PAGE = 256;

/** The entries of one step in one task: uncommitted changes, over committed ones, over the last checkpoint. */
export class Store {
  readonly uncommitted: Map<Binary, Entry | null> = new Map();
  uncommittedBytes = 0;
  unflushedBytes = 0;
  readonly #name: string;
  readonly #file: StateFile;
  /** The timers of the changes, and those of the file up to `#lastRead`. One that differs from its entry's is stale. */
  readonly #timers = new TimeHeap<KeyTimer>(hasLowerKey);
  /** The committed changes since the last checkpoint began, and those that it is still writing. */
  #unflushed = new Map<Binary, Entry | null>();
  #flushing: Changes = new Map();
  /** The timers that the heap had when that checkpoint began. */
  #flushingTimers = 0;
  #lastRead: KeyTimer | undefined;
  #hasReadAll = false;
  /** Undefined until `countTimers` is called, because keeping it costs a read for each change. */
  #timerCount: number | undefined;

  constructor(name: string, file: StateFile) {
    this.#name = name;
    this.#file = file;
  }

  /** How many entries or timers a checkpoint would remove from memory. */
  get unflushedCount(): number {
    return Math.max(this.#unflushed.size, this.#timers.size - this.#flushingTimers - TIMER_PAGE);
  }

  get(key: Binary): Entry | undefined {
    let entry = this.uncommitted.get(key);
    if (entry === undefined) entry = this.#unflushed.get(key);
    if (entry === undefined) entry = this.#flushing.get(key);
    return entry === undefined ? this.#file.get(this.#name, key) : (entry ?? undefined);
  }

  set(key: Binary, entry: Entry | null): void {
    if (this.#timerCount !== undefined) this.#timerCount += timersOf(entry) - timersOf(this.get(key));
    const former = this.uncommitted.get(key);
    this.#index(key, entry, former === undefined ? this.#unflushed.get(key) : former);
    this.uncommittedBytes += sizeOf(key, entry) - sizeOf(key, former);
    this.uncommitted.set(key, entry);
  }

  /** Applies a record of the changelog. */
  restore(key: Binary, entry: Entry | null): void {
    this.#timerCount = undefined;
    this.#index(key, entry, undefined);
    this.#setCommitted(key, entry);
  }

  /** The committed entries. A key that exists during the whole iteration is yielded once. */
  *entries(): Generator<readonly [Binary, Entry]> {
    const changed = new Map([...this.#flushing, ...this.#unflushed]);
    for (const [key, entry] of changed) if (entry !== null) yield [key, entry];
    for (const stored of this.#file.entries(this.#name)) if (!changed.has(stored[0])) yield stored;
  }

  /** No timer is earlier than this. It costs less than `firstTimer`. */
  get timersFrom(): number {
    if (!this.#hasReadAll && this.#mayLackFirst) {
      const page = this.#file.timers(this.#name, this.#lastRead, TIMER_PAGE);
      for (const timer of page) this.#timers.push(timer);
      this.#lastRead = page.at(-1);
      this.#hasReadAll = page.length < TIMER_PAGE;
    }
    return this.#timers.first?.at ?? Number.POSITIVE_INFINITY;
  }

  get #mayLackFirst(): boolean {
    const [first, last] = [this.#timers.first, this.#lastRead];
    return (
      first === undefined ||
      last === undefined ||
      first.at > last.at ||
      (first.at === last.at && hasLowerKey(last, first))
    );
  }

  /** At most `count` timers are earlier than the time that it returns. */
  timeAfter(count: number): number {
    if (this.#hasReadAll && this.#timers.size <= count) return Number.POSITIVE_INFINITY;
    const earlier: KeyTimer[] = [];
    for (; this.timersFrom !== Number.POSITIVE_INFINITY && earlier.length < count; this.#timers.dropFirst())
      earlier.push(this.#timers.first!);
    const time = this.timersFrom;
    for (const timer of earlier) this.#timers.push(timer);
    return time;
  }

  /** The earliest timer with its entry, and of those the one with the lowest key. It stays the first until that entry changes. */
  firstTimer(): (KeyTimer & { readonly entry: Entry }) | undefined {
    for (; this.timersFrom !== Number.POSITIVE_INFINITY; this.#timers.dropFirst()) {
      const { at, key } = this.#timers.first!;
      const entry = this.get(key);
      if (entry?.timerAt === at) return { at, key, entry };
    }
    return undefined;
  }

  /** Includes the uncommitted changes. The first call reads all timers of the file, and `set` then keeps the count. */
  countTimers(): number {
    if (this.#timerCount !== undefined) return this.#timerCount;
    let count = this.#file.countTimers(this.#name);
    // The file may already have the changes that a checkpoint is writing.
    for (const [key, entry] of new Map([...this.#flushing, ...this.#unflushed, ...this.uncommitted]))
      count += timersOf(entry) - timersOf(this.#file.get(this.#name, key));
    this.#timerCount = count;
    return count;
  }

  commit(): void {
    for (const [key, entry] of this.uncommitted) this.#setCommitted(key, entry);
    this.uncommitted.clear();
    this.uncommittedBytes = 0;
  }

  discard(): void {
    if (this.uncommitted.size > 0) this.#timerCount = undefined;
    this.uncommitted.clear();
    this.uncommittedBytes = 0;
    this.#indexAgain();
  }

  /** Returns the committed changes that the file lacks. */
  beginFlush(): Changes {
    [this.#flushing, this.#flushingTimers] = [this.#unflushed, this.#timers.size];
    [this.#unflushed, this.unflushedBytes] = [new Map(), 0];
    return this.#flushing;
  }

  /** Called when the file has those changes. */
  flushed(): void {
    [this.#flushing, this.#flushingTimers] = [new Map(), 0];
    this.#indexAgain();
  }

  #setCommitted(key: Binary, entry: Entry | null): void {
    this.unflushedBytes += sizeOf(key, entry) - sizeOf(key, this.#unflushed.get(key));
    this.#unflushed.set(key, entry);
  }

  #index(key: Binary, entry: Entry | null, former: Entry | null | undefined): void {
    const at = entry?.timerAt;
    if (at !== undefined && at !== former?.timerAt) this.#timers.push({ at, key });
  }

  #indexAgain(): void {
    this.#timers.clear();
    this.#lastRead = undefined;
    this.#hasReadAll = false;
    for (const changes of [this.#flushing, this.#unflushed, this.uncommitted])
      for (const [key, entry] of changes) this.#index(key, entry, undefined);
  }
}

function hasLowerKey(one: KeyTimer, other: KeyTimer): boolean {
  return one.key < other.key;
}

function timersOf(entry: Entry | null | undefined): number {
  return entry?.timerAt === undefined ? 0 : 1;
}

function sizeOf(key: Binary, entry: Entry | null | undefined): number {
  return entry === undefined ? 0 : key.length + (entry?.value.length ?? 0);
}
