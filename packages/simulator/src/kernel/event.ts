import type { Timer } from '@moldau/core';
import type { Incarnation } from './incarnation.ts';

/** A callback that is scheduled at a simulated time for one incarnation, which is one run of a process. */
export class Event implements Timer {
  /** Milliseconds of simulated time, a multiple of 2^-10. */
  time: number;
  /** Orders events with the same time by when they were scheduled. */
  sequence: number;
  readonly incarnation: Incarnation;
  /** The label in the trace, such as `timer`, `fdatasync` or the method of a message. */
  readonly what: string;
  /** A byte count, or another number that enters the trace hash. */
  readonly measure: number;
  #run: (() => void) | undefined;

  constructor(
    time: number,
    sequence: number,
    incarnation: Incarnation,
    what: string,
    measure: number,
    run: () => void,
  ) {
    this.time = time;
    this.sequence = sequence;
    this.incarnation = incarnation;
    this.what = what;
    this.measure = measure;
    this.#run = run;
  }

  get pending(): boolean {
    return this.#run !== undefined && this.incarnation.alive;
  }

  cancel(): void {
    this.#run = undefined;
  }

  happen(): void {
    const run = this.#run;
    this.#run = undefined;
    run?.();
  }
}

/** Rounds up to a multiple of 2^-10 ms, so that sums and differences are exact and no timer fires early. */
export function toTick(time: number): number {
  return Math.ceil(time * 1024) / 1024;
}
