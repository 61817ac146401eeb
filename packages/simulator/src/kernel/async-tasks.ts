import { promiseHooks } from 'node:v8';

/**
 * Tracks whether a promise callback may be waiting to run. V8 reports every promise that is created or settled, so the
 * scheduler can safely skip waiting for the real event loop after an event that touched no promise.
 */
export class AsyncTasks {
  #touched = false;
  readonly #stop: (() => void)[];
  /** Unhandled rejections, which would have ended a real node process. */
  readonly failures: unknown[] = [];

  constructor() {
    const touch = () => {
      this.#touched = true;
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
    return this.#touched;
  }

  /** Waits for one iteration of the real event loop, in which every promise chain runs as far as it can. */
  async settle(): Promise<void> {
    await new Promise<void>((resolve) => setImmediate(resolve));
  }

  /** Resets `runnable`. Call it after awaiting `settle`, whose own promises would otherwise count as pending work. */
  settled(): void {
    this.#touched = false;
  }

  close(): void {
    for (const stop of this.#stop) stop();
  }
}
