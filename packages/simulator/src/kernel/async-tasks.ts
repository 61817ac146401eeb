import { promiseHooks } from 'node:v8';

/**
 * Tracks whether a promise reaction may be waiting to run. V8 reports every promise that is created or settled, so
 * events that touch no promise cost nothing and no reaction is missed.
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

  /** Must be called after awaiting `settle`, to ignore the promises of that call. */
  settled(): void {
    this.#touched = false;
  }

  close(): void {
    for (const stop of this.#stop) stop();
  }
}
