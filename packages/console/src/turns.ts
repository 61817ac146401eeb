import type { Clock, Instant, Timers } from '@moldau/core';
import { perNode } from './per-node.ts';

export interface Time {
  readonly clock: Clock;
  readonly timers: Timers;
}

/** Half of what the console may take of one turn: the step that passes it has to end too. */
const SLICE_MS = 2;
const STEPS_MAX = 16;

/** All long work of the console shares one slice of each turn of the event loop, however many visitors there are. */
export class Turns {
  readonly #time: Time;
  readonly #waiting: (() => void)[] = [];
  #until = 0;
  #isDue = false;

  constructor(time: Time) {
    this.#time = time;
  }

  /** Then `await next()`. */
  get isOver(): boolean {
    return this.#time.clock.now() >= this.#until;
  }

  next(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      if (!this.#isDue) this.#later();
    });
  }

  /** A loop that lets others through. */
  async each<Item>(items: Iterable<Item>, step: (item: Item) => void): Promise<void> {
    for (const item of items) {
      if (this.isOver) await this.next();
      step(item);
    }
  }

  /** Each that waits gets an event of its own, so that its step is over before the next one looks at the clock. */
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

export const turnsOf = perNode((time: Time) => new Turns(time));

/** Resolves after so long, or as soon as the signal aborts. */
export function pause({ clock, timers }: Time, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const end = () => {
      timer.cancel();
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = timers.at((clock.now() + ms) as Instant, end);
    signal?.addEventListener('abort', end);
  });
}

/** At once where it has aborted already. */
export function whenAborted(signal: AbortSignal, then: () => void): void {
  if (signal.aborted) then();
  else signal.addEventListener('abort', then, { once: true });
}
