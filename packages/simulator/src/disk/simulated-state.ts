import type { IoDone, StateStore } from '@moldau/core';
import type { Life } from '../kernel/life.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { ioError } from './disk-device.ts';

type Changes = readonly (readonly [key: string, value: unknown])[];

/** The small facts of one machine. A crash takes back any number of the last transactions not yet flushed, whatever the files kept. */
export class SimulatedState {
  readonly #values = new Map<string, unknown>();
  #sorted: string[] | undefined;
  /** Former values of the transactions not flushed, oldest first. */
  #unflushed: Changes[] = [];
  #written = 0;
  #flushed = 0;
  readonly #scheduler: Scheduler;
  readonly #random: SeededRandom;
  /** The next flush fails. */
  failNext = false;

  constructor(scheduler: Scheduler, random: SeededRandom) {
    this.#scheduler = scheduler;
    this.#random = random;
  }

  mount(life: Life): StateStore {
    return {
      get: (key) => copy(this.#values.get(key)),
      entries: (prefix) => this.#entries(prefix),
      write: (changes, flushed) => this.#write(life, changes, flushed),
      close: () => new Promise((resolve) => void this.#scheduler.after(1, life, 'close state', resolve)),
    };
  }

  /** To be called after the life has ended. */
  crash(): void {
    const kept = this.#random.integer(this.#unflushed.length + 1);
    for (const former of this.#unflushed.splice(kept).reverse()) this.#put(former);
    this.#unflushed = [];
    this.#flushed = this.#written;
  }

  /** Another disk, with nothing on it. To be called while nobody runs. */
  clear(): void {
    this.#values.clear();
    this.#sorted = undefined;
  }

  #write(life: Life, changes: Changes, flushed: IoDone | undefined): void {
    this.#unflushed.push(changes.map(([key]): [string, unknown] => [key, this.#values.get(key)]).reverse());
    this.#put(changes.map(([key, value]): [string, unknown] => [key, copy(value)]));
    const number = ++this.#written;
    this.#scheduler.after(this.#random.skewed(0.2, 8), life, 'state', () => {
      if (this.failNext) {
        this.failNext = false;
        return flushed?.(ioError('EIO', 'state store'));
      }
      if (number > this.#flushed) this.#unflushed.splice(0, number - this.#flushed);
      this.#flushed = Math.max(this.#flushed, number);
      flushed?.(null);
    });
  }

  #put(changes: Changes): void {
    for (const [key, value] of changes) {
      if (!this.#values.has(key) || value === undefined) this.#sorted = undefined;
      if (value === undefined) this.#values.delete(key);
      else this.#values.set(key, value);
    }
  }

  *#entries(prefix: string): Generator<[string, unknown]> {
    this.#sorted ??= [...this.#values.keys()].sort();
    for (const key of this.#sorted)
      if (key.startsWith(prefix) && this.#values.has(key)) yield [key, copy(this.#values.get(key))];
  }
}

/** Plain data as the store would give it back: nobody shares an object with it. */
function copy(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copy);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, field]) => field !== undefined)
      .map(([name, field]) => [name, copy(field)]),
  );
}
