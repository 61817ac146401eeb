import { promiseHooks } from 'node:v8';

/** Far more than any event needs. */
const PROMISE_STEPS_MAX = 10_000_000;

/**
 * Tracks whether a promise callback may be waiting to run. V8 reports every promise that is created or settled, so the
 * scheduler can safely skip waiting for the real event loop after an event that touched no promise.
 */
export class AsyncTasks {
  /** How often a promise was created or settled since the last call of `settled`. */
  #steps = 0;
  readonly #stop: (() => void)[];
  /** Unhandled rejections, which would have ended a real node process. */
  readonly failures: unknown[] = [];

  constructor() {
    const touch = () => {
      // Nothing can interrupt such a chain, so this error is uncaught and ends the thread.
      if (++this.#steps === PROMISE_STEPS_MAX) throw new Error('an endless chain of promises blocks the event loop');
    };
    const failed = (error: unknown) => void this.failures.push(error);
    process.on('unhandledRejection', failed);
    this.#stop = [
      promiseHooks.onInit(touch) as () => void,
      promiseHooks.onSettled(touch) as () => void,
      () => process.off('unhandledRejection', failed),
    ];
  }

  get runnable(): boolean {
    return this.#steps > 0;
  }

  /** Waits for one iteration of the real event loop, in which every promise chain runs as far as it can. */
  async settle(): Promise<void> {
    await new Promise<void>((resolve) => setImmediate(resolve));
  }

  /** Resets `runnable`. Call it after awaiting `settle`, whose own promises would otherwise count as pending work. */
  settled(): void {
    this.#steps = 0;
  }

  close(): void {
    for (const stop of this.#stop) stop();
  }
}
