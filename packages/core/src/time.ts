import type { Instant } from './ids.ts';
import type { Clock, Timer, Timers } from './ports.ts';

export interface TimePorts {
  readonly clock: Pick<Clock, 'now'>;
  readonly timers: Timers;
}

/** A deadline that is never reached. */
export const NEVER = Number.POSITIVE_INFINITY as Instant;

/** Returns the instant `ms` milliseconds after `start`. */
export function instantAfter(start: number, ms: number): Instant {
  return (start + ms) as Instant;
}

export function runAfter({ clock, timers }: TimePorts, ms: number, callback: () => void): Timer {
  return timers.at(instantAfter(clock.now(), ms), callback);
}

export function sleep(ports: TimePorts, ms: number): Promise<void> {
  return new Promise((resolve) => runAfter(ports, ms, resolve));
}

/** Resolves to the result of `work`, or to undefined if that takes longer than `ms`. The work continues then. */
export function within<Result>(ports: TimePorts, ms: number, work: Promise<Result>): Promise<Result | undefined> {
  return new Promise((resolve, reject) => {
    const timer = runAfter(ports, ms, () => resolve(undefined));
    work.then(resolve, reject).finally(() => timer.cancel());
  });
}
