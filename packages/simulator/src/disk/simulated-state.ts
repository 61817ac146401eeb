import type { IoDone, StateStore } from '@moldau/core';
import type { Incarnation } from '../kernel/incarnation.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { ioError } from './disk-device.ts';

type Changes = readonly (readonly [key: string, value: unknown])[];

/**
 * The key-value store of one machine. A crash undoes a random number of its newest unflushed writes, regardless of what
 * happens to the machine's files.
 */
export class SimulatedState {
  readonly #values = new Map<string, unknown>();
  #sorted: string[] | undefined;
  /** For each unflushed write, oldest first, the values that it replaced. */
  #unflushed: Changes[] = [];
  #written = 0;
  #flushed = 0;
  readonly #scheduler: Scheduler;
  readonly #random: SeededRandom;
  readonly #disk: { readonly frozenUntil: number };
  /** Whether the next flush fails. */
  failNext = false;

  constructor(scheduler: Scheduler, random: SeededRandom, disk = { frozenUntil: 0 }) {
    this.#disk = disk;
    this.#scheduler = scheduler;
    this.#random = random;
  }

  mount(incarnation: Incarnation): StateStore {
    return {
      get: (key) => copy(this.#values.get(key)),
      entries: (prefix) => this.entries(prefix),
      write: (changes, flushed) => this.#write(incarnation, changes, flushed),
      close: () => new Promise((resolve) => void this.#scheduler.after(1, incarnation, 'close state', resolve)),
    };
  }

  /** The value that the key has if a crash undoes all unflushed writes. */
  durable(key: string): unknown {
    for (const previous of this.#unflushed) for (const [changed, value] of previous) if (changed === key) return value;
    return this.#values.get(key);
  }

  /** The first current value below the prefix that matches. The caller must not change it. */
  find<Value>(prefix: string, matches: (value: Value) => boolean): Value | undefined {
    for (const [key, value] of this.#values)
      if (key.startsWith(prefix) && matches(value as Value)) return value as Value;
    return undefined;
  }

  /** Undoes a random number of the newest unflushed writes. Call it after the process has ended. */
  crash(): void {
    const kept = this.#random.integer(this.#unflushed.length + 1);
    for (const previous of this.#unflushed.splice(kept).reverse()) this.#put(previous);
    this.#unflushed = [];
    this.#flushed = this.#written;
  }

  /** Adds durable copies of the values of another store. */
  copy(from: SimulatedState): void {
    this.#put([...from.entries('')]);
  }

  /** Empties the store. No process may be running. */
  clear(): void {
    this.#values.clear();
    this.#sorted = undefined;
  }

  #write(incarnation: Incarnation, changes: Changes, flushed: IoDone | undefined): void {
    this.#unflushed.push(changes.map(([key]): [string, unknown] => [key, this.#values.get(key)]).reverse());
    this.#put(changes.map(([key, value]): [string, unknown] => [key, copy(value)]));
    const number = ++this.#written;
    const begin = Math.max(this.#scheduler.now, this.#disk.frozenUntil);
    this.#scheduler.at(begin + this.#random.skewed(0.2, 8), incarnation, 'state', () => {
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

  *entries(prefix: string): Generator<[string, unknown]> {
    this.#sorted ??= [...this.#values.keys()].sort();
    for (const key of this.#sorted)
      if (key.startsWith(prefix) && this.#values.has(key)) yield [key, copy(this.#values.get(key))];
  }
}

/** Copies plain data as serialization would, so that no caller shares an object with the store. */
function copy(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copy);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, field]) => field !== undefined)
      .map(([name, field]) => [name, copy(field)]),
  );
}
