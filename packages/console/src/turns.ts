import type { Clock, Instant, Timers } from '@moldau/core';
import { perNode } from './per-node.ts';

export interface Time {
  readonly clock: Clock;
  readonly timers: Timers;
}

/** Half of what the console may take of one turn: the step that passes it has to end too. */
const SLICE_MS = 2;

/** All long work of the console shares one slice of each turn of the event loop, however many visitors there are. */
export class Turns {
  readonly #time: Time;
  readonly #waiting: (() => void)[] = [];
  #until = 0;

  constructor(time: Time) {
    this.#time = time;
  }

  /** Then `await next()`. */
  get isOver(): boolean {
    return this.#time.clock.now() >= this.#until;
  }

  next(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#waiting.push(resolve) === 1) this.#later();
    });
  }

  /** A loop that lets others through. */
  async each<Item>(items: Iterable<Item>, step: (item: Item) => void): Promise<void> {
    for (const item of items) {
      if (this.isOver) await this.next();
      step(item);
    }
  }

  #later(): void {
    const { clock, timers } = this.#time;
    timers.at(clock.now(), () => {
      this.#until = clock.now() + SLICE_MS;
      this.#waiting.shift()!();
      if (this.#waiting.length > 0) this.#later();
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
