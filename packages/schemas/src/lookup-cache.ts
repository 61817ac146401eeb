import type { Clock } from '@moldau/core';

const ENTRIES_MAX = 1000;
/** A batch of records with an unknown id costs one request, and a repaired cause is noticed soon. */
const FAILURE_KEPT_MS = 1000;

/** Remembers the results of requests. Concurrent callers share a request, and later ones get its result synchronously. */
export class LookupCache<Key, Value> {
  /** The number of requests in flight. */
  pending = 0;
  readonly #failureKeptMs: number;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #entries = new Map<Key, { result: Value | Promise<Value>; expiresAt?: number }>();

  constructor(clock: Pick<Clock, 'now'>, failureKeptMs: number = FAILURE_KEPT_MS) {
    this.#failureKeptMs = failureKeptMs;
    this.#clock = clock;
  }

  get(key: Key, load: () => Promise<Value>): Value | Promise<Value> {
    const known = this.#entries.get(key);
    if (known !== undefined && (known.expiresAt === undefined || this.#clock.now() < known.expiresAt))
      return known.result;
    const result = load();
    const entry = this.set(key, result);
    this.pending++;
    result
      .then(
        (value) => Object.assign(entry, { result: value }),
        (error) => Object.assign(entry, { expiresAt: this.#clock.now() + (error.retriable ? 0 : this.#failureKeptMs) }),
      )
      .then(() => this.pending--);
    return result;
  }

  /** A full cache forgets its oldest entry. */
  set(key: Key, result: Value | Promise<Value>): object {
    const entry = { result };
    this.#entries.set(key, entry);
    if (this.#entries.size > ENTRIES_MAX) this.#entries.delete(this.#entries.keys().next().value!);
    return entry;
  }
}
