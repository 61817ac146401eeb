import type { Offset } from '@moldau/core';

/**
 * Things that wait for a position of a log, nearest first. Bounded by the requests in flight: however long the position
 * stands still, those that gave up make way for the next.
 */
export class OffsetWaiters<Waiter> {
  #entries: ({ readonly offset: Offset; readonly waiter: Waiter } | undefined)[] = [];
  /** Those before it have gone, as waiters may hold megabytes; the places are cut off when they are the greater part. */
  #head = 0;
  readonly #gaveUp: (waiter: Waiter) => boolean;

  constructor(gaveUp: (waiter: Waiter) => boolean) {
    this.#gaveUp = gaveUp;
  }

  get size(): number {
    return this.#entries.length - this.#head;
  }

  /** `waiter` is taken when a position reaches `offset`. Only duplicates come out of order, and those are few. */
  add(offset: Offset, waiter: Waiter): void {
    while (this.size > 0 && this.#gaveUp(this.#entries[this.#head]!.waiter)) this.#dropFirst();
    let at = this.#entries.length;
    while (at > this.#head && this.#entries[at - 1]!.offset > offset) at--;
    if (at === this.#entries.length) this.#entries.push({ offset, waiter });
    else this.#entries.splice(at, 0, { offset, waiter });
  }

  /** The next one that has what it waits for; undefined when there is none. */
  take(position: Offset): Waiter | undefined {
    const first = this.#entries[this.#head];
    if (first === undefined || first.offset > position) return undefined;
    this.#dropFirst();
    return first.waiter;
  }

  /** Everyone, reached or not. */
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
