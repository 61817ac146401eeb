import type { IoError } from '@moldau/core';

/**
 * Tracks calls that cannot be interrupted, such as those of a file system, so that none outlives its node. Otherwise it
 * could change the files of the next node that this process starts in the same directory.
 */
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

  /** Resolves when the running calls have ended. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(this.#running);
  }
}

function stopped(): IoError & Error {
  return Object.assign(new Error('the node has stopped'), { code: 'ECANCELED' });
}
