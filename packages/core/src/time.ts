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

/** How often `watchProgress` looks at the progress within its time limit. */
const PROGRESS_CHECKS = 10;

/** Calls `onStall` once `progress` has returned the same value for `ms`. Cancel the result when the work has ended. */
export function watchProgress(ports: TimePorts, ms: number, progress: () => unknown, onStall: () => void): Timer {
  let [last, checksLeft] = [progress(), PROGRESS_CHECKS];
  const check = () => {
    const current = progress();
    checksLeft = current === last ? checksLeft - 1 : PROGRESS_CHECKS;
    last = current;
    if (checksLeft === 0) onStall();
    else timer = runAfter(ports, ms / PROGRESS_CHECKS, check);
  };
  let timer = runAfter(ports, ms / PROGRESS_CHECKS, check);
  return { cancel: () => timer.cancel() };
}
