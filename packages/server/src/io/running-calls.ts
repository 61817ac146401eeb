import { type IoError, within } from '@moldau/core';
import { systemClock } from './process/clock.ts';
import { SystemTimers } from './process/timers.ts';

/** Tracks calls that cannot be interrupted, such as those of a file system, so that a node can wait for them when it stops. */
export class RunningCalls {
  readonly #running = new Set<Promise<unknown>>();
  #isClosed = false;

  /** Rejects with `ECANCELED` after `close`. */
  run<Result>(call: () => Promise<Result>): Promise<Result> {
    if (this.#isClosed) return Promise.reject(stopped());
    const running = call();
    const forget = () => this.#running.delete(running);
    this.#running.add(running);
    running.then(forget, forget);
    return running;
  }

  ended(): Promise<unknown[]> {
    return Promise.allSettled(this.#running);
  }

  /** Resolves to whether the running calls have ended within `waitMs`. */
  async close(waitMs: number): Promise<boolean> {
    this.#isClosed = true;
    const time = { clock: systemClock, timers: new SystemTimers(systemClock) };
    return (await within(time, waitMs, this.ended())) !== undefined;
  }
}

function stopped(): IoError & Error {
  return Object.assign(new Error('the node has stopped'), { code: 'ECANCELED' });
}
