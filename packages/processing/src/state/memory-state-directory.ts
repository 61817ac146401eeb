import { firstIndex, getOrCreate, invariant } from '@moldau/core';
import type { Binary } from './binary.ts';
import type { Changes, Entry, KeyTimer, StateDirectory, StateFile } from './state-file.ts';

interface Store {
  readonly entries: Map<Binary, Entry>;
  readonly timers: SortedTimers;
}

interface Contents {
  checkpoint: string | undefined;
  readonly stores: Map<string, Store>;
}

const CHUNK_TIMERS = 512;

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
    return this.#stores.get(store)?.timers.following(after, limit) ?? [];
  }

  async write(changes: ReadonlyMap<string, Changes>, checkpoint: string): Promise<void> {
    const stores = this.#stores;
    for (const [name, changed] of changes) {
      const { entries, timers } = getOrCreate(stores, name, () => ({ entries: new Map(), timers: new SortedTimers() }));
      for (const [key, entry] of changed) {
        const oldAt = entries.get(key)?.timerAt;
        if (entry === null) entries.delete(key);
        else entries.set(key, entry);
        if (oldAt === entry?.timerAt) continue;
        if (oldAt !== undefined) timers.delete({ at: oldAt, key });
        if (entry?.timerAt !== undefined) timers.add({ at: entry.timerAt, key });
      }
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

/** Timers by time and key. The list is split into chunks, so that a change moves only a few timers. */
class SortedTimers {
  /** Only the first chunk can be empty. */
  readonly #chunks: KeyTimer[][] = [[]];

  add(timer: KeyTimer): void {
    const [number, index] = this.#positionAfter(timer);
    const chunk = this.#chunks[number]!;
    chunk.splice(index, 0, timer);
    if (chunk.length > CHUNK_TIMERS) this.#chunks.splice(number + 1, 0, chunk.splice(CHUNK_TIMERS / 2));
  }

  /** The timer must be in the list. */
  delete(timer: KeyTimer): void {
    const [number, index] = this.#positionAfter(timer);
    const chunk = this.#chunks[number]!;
    chunk.splice(index - 1, 1);
    if (chunk.length === 0 && number > 0) this.#chunks.splice(number, 1);
  }

  following(after: KeyTimer | undefined, limit: number): KeyTimer[] {
    const found: KeyTimer[] = [];
    let [number, index] = after === undefined ? [0, 0] : this.#positionAfter(after);
    for (; number < this.#chunks.length && found.length < limit; number++, index = 0)
      for (const timer of this.#chunks[number]!.slice(index, index + limit - found.length)) found.push(timer);
    return found;
  }

  #positionAfter({ at, key }: KeyTimer): [chunk: number, index: number] {
    const isLater = (other: KeyTimer) => other.at > at || (other.at === at && other.key > key);
    const number = firstIndex(1, this.#chunks.length, (index) => isLater(this.#chunks[index]![0]!)) - 1;
    const chunk = this.#chunks[number]!;
    return [number, firstIndex(0, chunk.length, (index) => isLater(chunk[index]!))];
  }
}
