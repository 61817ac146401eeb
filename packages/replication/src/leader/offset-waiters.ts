import type { Offset } from '@moldau/core';

/** The entries form a linked list, so that an empty queue has no array that must be loaded from memory. */
interface Entry<Waiter> {
  readonly offset: Offset;
  readonly waiter: Waiter;
  next: Entry<Waiter> | undefined;
  previous: Entry<Waiter> | undefined;
}

/**
 * A queue of waiters ordered by offset. Its size is bounded by the requests in flight: even if the log stalls, `add`
 * drops the waiters at the head that have given up.
 */
export class OffsetWaiters<Waiter> {
  #first: Entry<Waiter> | undefined = undefined;
  #last: Entry<Waiter> | undefined = undefined;
  #size = 0;
  readonly #gaveUp: (waiter: Waiter) => boolean;

  constructor(gaveUp: (waiter: Waiter) => boolean) {
    this.#gaveUp = gaveUp;
  }

  get size(): number {
    return this.#size;
  }

  /** Adds a waiter in offset order. The search starts at the back, because only rare duplicates arrive out of order. */
  add(offset: Offset, waiter: Waiter): void {
    while (this.#first !== undefined && this.#gaveUp(this.#first.waiter)) this.#takeFirst();
    const entry: Entry<Waiter> = { offset, waiter, next: undefined, previous: this.#last };
    while (entry.previous !== undefined && entry.previous.offset > offset) {
      entry.next = entry.previous;
      entry.previous = entry.previous.previous;
    }
    if (entry.previous === undefined) this.#first = entry;
    else entry.previous.next = entry;
    if (entry.next === undefined) this.#last = entry;
    else entry.next.previous = entry;
    this.#size++;
  }

  /** Removes and returns the next waiter whose offset `position` has reached, if any. */
  take(position: Offset): Waiter | undefined {
    return this.#first === undefined || this.#first.offset > position ? undefined : this.#takeFirst();
  }

  /** Removes and returns all waiters. */
  takeAll(): Waiter[] {
    return Array.from({ length: this.#size }, () => this.#takeFirst());
  }

  #takeFirst(): Waiter {
    const entry = this.#first!;
    this.#first = entry.next;
    if (entry.next === undefined) this.#last = undefined;
    else entry.next.previous = undefined;
    entry.next = undefined; // A dead entry in the old generation would keep its successors alive.
    this.#size--;
    return entry.waiter;
  }
}
