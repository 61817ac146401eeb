import { type Clock, type Instant, instantAfter, type Timer, type Timers, type Timestamp } from '@moldau/core';

interface Event {
  readonly at: Instant;
  /** Events with the same time run in the order in which they were scheduled. */
  readonly order: number;
  run: (() => void) | undefined;
}

/** A clock and timers for tests. Time passes only when the test advances it. */
export class VirtualTime implements Clock, Timers {
  #now: Instant;
  readonly #wallAtZero: number;
  #next = 0;
  readonly #heap: Event[] = [];

  /** The monotonic clock starts at `now`. The wall clock is always `wallAtZero` ahead of it. */
  constructor({ now = 0, wallAtZero = 0 }: { readonly now?: number; readonly wallAtZero?: number } = {}) {
    this.#now = now as Instant;
    this.#wallAtZero = wallAtZero;
  }

  /** The number of timers that have neither fired nor been canceled. */
  get pending(): number {
    return this.#heap.filter(({ run }) => run !== undefined).length;
  }

  now(): Instant {
    return this.#now;
  }

  wall(): Timestamp {
    return (this.#wallAtZero + this.#now) as Timestamp;
  }

  at(deadline: Instant, callback: () => void): Timer {
    const event: Event = { at: Math.max(deadline, this.#now) as Instant, order: this.#next++, run: callback };
    this.#push(event);
    return {
      cancel() {
        event.run = undefined;
      },
    };
  }

  after(ms: number, callback: () => void): Timer {
    return this.at(instantAfter(this.#now, ms), callback);
  }

  /** Advances the clock by `ms`, and fires each timer at its deadline. */
  advance(ms: number): void {
    const end = instantAfter(this.#now, ms);
    while (this.step(end));
  }

  /** Moves the clock forward at once and then fires the due timers, as after a pause. Timers that they set wait. */
  jump(ms: number): void {
    this.#now = instantAfter(this.#now, ms);
    const due: Event[] = [];
    for (let next = this.#heap[0]; next !== undefined && next.at <= this.#now; next = this.#heap[0]) {
      due.push(next);
      this.#pop();
    }
    for (const event of due) event.run?.();
  }

  cancelAll(): void {
    this.#heap.length = 0;
  }

  /** Fires the next timer that is due by `end`. If there is none, moves the clock to `end` and returns false. */
  step(end: Instant): boolean {
    for (let next = this.#heap[0]; next !== undefined && next.at <= end; next = this.#heap[0]) {
      this.#pop();
      if (next.run === undefined) continue;
      this.#now = next.at;
      next.run();
      return true;
    }
    this.#now = end;
    return false;
  }

  #push(event: Event): void {
    const heap = this.#heap;
    let index = heap.length;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!isBefore(event, heap[parent]!)) break;
      heap[index] = heap[parent]!;
      index = parent;
    }
    heap[index] = event;
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop()!;
    if (heap.length === 0) return;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++;
      if (!isBefore(heap[child]!, last)) break;
      heap[index] = heap[child]!;
      index = child;
    }
    heap[index] = last;
  }
}

function isBefore(a: Event, b: Event): boolean {
  return a.at < b.at || (a.at === b.at && a.order < b.order);
}
