import type { RateLimit } from '@moldau/client';
import { fail } from '../checks/violation.ts';

const CHECK = 'Q9 a worker starts no job while it is paused, or beyond its rate limit';
/** Allows for the rounding of instants. */
const TOLERANCE_MS = 0.001;

/** Checks when one `Queue` starts its jobs. Times are those of the worker's clock. */
export class WorkerStarts {
  isPaused = false;
  readonly #limit: RateLimit | undefined;
  readonly #starts: number[] = [];

  constructor(limit: RateLimit | undefined) {
    this.#limit = limit;
  }

  /** Returns whether this start has reached the rate limit. */
  started(now: number): boolean {
    if (this.isPaused) fail(CHECK, 'a paused worker starts a job');
    if (this.#limit === undefined) return false;
    const { max, durationMs } = this.#limit;
    this.#starts.push(now);
    const msFor = (jobs: number) => now - (this.#starts.at(-jobs) ?? -Infinity);
    if (msFor(max + 1) < durationMs - TOLERANCE_MS)
      fail(
        CHECK,
        `a worker starts ${max + 1} jobs in ${msFor(max + 1)} ms, with a limit of ${max} in ${durationMs} ms`,
      );
    return msFor(max) < durationMs;
  }
}
