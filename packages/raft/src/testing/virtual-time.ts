import type { Clock, Instant, Random, Timer, Timers, Timestamp, Uuid } from '@moldau/core';

interface Event {
  readonly at: Instant;
  /** Events with the same time run in the order in which they were scheduled. */
  readonly order: number;
  run: (() => void) | undefined;
}

/** An event queue ordered by time. The same seed gives the same run. */
export class VirtualTime implements Clock, Timers {
  #now = 0 as Instant;
  #next = 0;
  readonly #heap: Event[] = [];

  now(): Instant {
    return this.#now;
  }

  wall(): Timestamp {
    return this.#now as number as Timestamp;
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
    return this.at((this.#now + ms) as Instant, callback);
  }

  /** Runs the next event; false when there is none before `end`. */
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

/** A small generator (mulberry32) with nothing but a seed. */
export class SeededRandom implements Random {
  #state: number;

  constructor(seed: number) {
    this.#state = Math.imul(seed + 1, 0x9e3779b1);
  }

  next(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  integer(bound: number): number {
    return Math.floor(this.next() * bound);
  }

  /** True once in `n` times. */
  oneIn(n: number): boolean {
    return this.next() * n < 1;
  }

  bytes(length: number): Buffer {
    return Buffer.from(Array.from({ length }, () => this.integer(256)));
  }

  uuid(): Uuid {
    return this.bytes(16).toString('base64url') as Uuid;
  }
}
