import { type Clock, runAfter, type Timers } from '@moldau/core';
import { perNode } from './per-node.ts';

export interface Time {
  readonly clock: Clock;
  readonly timers: Timers;
}

/**
 * How long console work may run per event-loop iteration. It is half of the real limit, as the last step can overrun.
 */
const SLICE_MS = 2;
const STEPS_MAX = 16;

/** Makes all long-running console work share one time slice per event-loop iteration, however many users there are. */
export class TimeSlicer {
  readonly #time: Time;
  readonly #waiting: (() => void)[] = [];
  #until = 0;
  #isDue = false;

  constructor(time: Time) {
    this.#time = time;
  }

  /** Whether the slice is used up. If so, the caller must `await next()`. */
  get isOver(): boolean {
    return this.#time.clock.now() >= this.#until;
  }

  next(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      if (!this.#isDue) this.#later();
    });
  }

  /** Runs `step` for each item, and yields to the event loop whenever the slice is used up. */
  async each<Item>(items: Iterable<Item>, step: (item: Item) => void): Promise<void> {
    for (const item of items) {
      if (this.isOver) await this.next();
      step(item);
    }
  }

  /** Gives each waiter its own timer event, so that its step finishes before the next waiter checks the clock. */
  #later(): void {
    const { clock, timers } = this.#time;
    const events = Math.min(this.#waiting.length, STEPS_MAX);
    const now = clock.now();
    this.#isDue = events > 0;
    for (let event = 1; event <= events; event++)
      timers.at(now, () => {
        if (event === 1) this.#until = clock.now() + SLICE_MS;
        if (event === 1 || !this.isOver) this.#waiting.shift()?.();
        if (event === events) this.#later();
      });
  }
}

export const slicerOf = perNode((time: Time) => new TimeSlicer(time));

/** Resolves after `ms`, or as soon as the signal aborts. It never rejects. */
export function sleepAtMost({ clock, timers }: Time, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const end = () => {
      timer.cancel();
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = runAfter({ clock, timers }, ms, end);
    signal?.addEventListener('abort', end);
  });
}

/** Calls `then` when the signal aborts, or immediately if it already has. */
export function whenAborted(signal: AbortSignal, then: () => void): void {
  if (signal.aborted) then();
  else signal.addEventListener('abort', then, { once: true });
}
