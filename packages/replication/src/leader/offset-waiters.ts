import type { Offset } from '@moldau/core';

/**
 * A queue of waiters ordered by offset. Its size is bounded by the requests in flight: even if the log stalls, `add`
 * drops the waiters at the head that have given up.
 */
export class OffsetWaiters<Waiter> {
  #entries: ({ readonly offset: Offset; readonly waiter: Waiter } | undefined)[] = [];
  /** The index of the first entry. Slots before it are cleared at once, because a waiter may reference megabytes. */
  #head = 0;
  readonly #gaveUp: (waiter: Waiter) => boolean;

  constructor(gaveUp: (waiter: Waiter) => boolean) {
    this.#gaveUp = gaveUp;
  }

  get size(): number {
    return this.#entries.length - this.#head;
  }

  /** Adds a waiter in offset order. The search starts at the back, because only rare duplicates arrive out of order. */
  add(offset: Offset, waiter: Waiter): void {
    while (this.size > 0 && this.#gaveUp(this.#entries[this.#head]!.waiter)) this.#dropFirst();
    let at = this.#entries.length;
    while (at > this.#head && this.#entries[at - 1]!.offset > offset) at--;
    if (at === this.#entries.length) this.#entries.push({ offset, waiter });
    else this.#entries.splice(at, 0, { offset, waiter });
  }

  /** Removes and returns the next waiter whose offset `position` has reached, if any. */
  take(position: Offset): Waiter | undefined {
    const first = this.#entries[this.#head];
    if (first === undefined || first.offset > position) return undefined;
    this.#dropFirst();
    return first.waiter;
  }

  /** Removes and returns all waiters. */
  takeAll(): Waiter[] {
    const waiters = this.#entries.slice(this.#head).map((entry) => entry!.waiter);
    this.#entries = [];
    this.#head = 0;
    return waiters;
  }

  #dropFirst(): void {
    this.#entries[this.#head++] = undefined;
    if (this.#head <= 32 || this.#head * 2 <= this.#entries.length) return;
    this.#entries = this.#entries.slice(this.#head);
    this.#head = 0;
  }
}
