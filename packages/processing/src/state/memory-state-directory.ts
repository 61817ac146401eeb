import { firstIndex, getOrCreate, invariant } from '@moldau/core';
import type { Binary } from './binary.ts';
import type { Changes, Entry, KeyTimer, StateDirectory, StateFile } from './state-file.ts';

interface Store {
  readonly entries: Map<Binary, Entry>;
  /** Sorted at the first read after a write. Only tests keep timers in memory. */
  timers?: KeyTimer[] | undefined;
}

interface Contents {
  checkpoint: string | undefined;
  readonly stores: Map<string, Store>;
}

/** Its files survive `close`, so one instance can serve as the disk of several consecutive runs. */
export class MemoryStateDirectory implements StateDirectory {
  readonly #files = new Map<string, MemoryStateFile>();

  /** Closes an earlier handle of the file, so that a run that was abandoned cannot change it. */
  async open(name: string): Promise<StateFile> {
    const file = this.#files.get(name)?.reopen() ?? new MemoryStateFile({ checkpoint: undefined, stores: new Map() });
    this.#files.set(name, file);
    return file;
  }

  /** It has no clock, so a closed file counts as closed just now. */
  async removeUnused(forMs: number): Promise<void> {
    if (forMs > 0) return;
    for (const [name, file] of this.#files) if (!file.isOpen) this.#files.delete(name);
  }

  async close(): Promise<void> {
    await Promise.all(Array.from(this.#files.values(), (file) => file.close()));
  }
}

class MemoryStateFile implements StateFile {
  readonly bytes = 0;
  readonly #contents: Contents;
  isOpen = true;

  constructor(contents: Contents) {
    this.#contents = contents;
  }

  get checkpoint(): string | undefined {
    return this.#contents.checkpoint;
  }

  get #stores(): Map<string, Store> {
    invariant(this.isOpen, 'the state file is closed');
    return this.#contents.stores;
  }

  get(store: string, key: Binary): Entry | undefined {
    return this.#stores.get(store)?.entries.get(key);
  }

  *entries(store: string): Generator<readonly [Binary, Entry]> {
    const found = this.#stores.get(store);
    for (const pair of found?.entries ?? []) {
      if (this.#stores.get(store) !== found) return; // The file was cleared.
      yield pair;
    }
  }

  timers(store: string, after: KeyTimer | undefined, limit: number): KeyTimer[] {
    const found = this.#stores.get(store) ?? { entries: new Map<Binary, Entry>() };
    found.timers ??= [...found.entries]
      .flatMap(([key, { timerAt: at }]) => (at === undefined ? [] : { at, key }))
      .sort(byTimeAndKey);
    const { timers } = found;
    const from = after ? firstIndex(0, timers.length, (index) => byTimeAndKey(timers[index]!, after) > 0) : 0;
    return timers.slice(from, from + limit);
  }

  countTimers(store: string): number {
    return this.timers(store, undefined, Number.POSITIVE_INFINITY).length;
  }

  async write(changes: ReadonlyMap<string, Changes>, checkpoint: string): Promise<void> {
    const stores = this.#stores;
    for (const [name, changed] of changes) {
      const store = getOrCreate(stores, name, (): Store => ({ entries: new Map() }));
      store.timers = undefined;
      for (const [key, entry] of changed)
        if (entry === null) store.entries.delete(key);
        else store.entries.set(key, entry);
    }
    this.#contents.checkpoint = checkpoint;
  }

  async clear(): Promise<void> {
    this.#stores.clear();
    this.#contents.checkpoint = undefined;
  }

  async close(): Promise<void> {
    this.isOpen = false;
  }

  reopen(): MemoryStateFile {
    this.isOpen = false;
    return new MemoryStateFile(this.#contents);
  }
}

function byTimeAndKey(a: KeyTimer, b: KeyTimer): number {
  return a.at - b.at || Number(a.key > b.key) - Number(a.key < b.key);
}
