/** Limits how many operations run at once. The others wait in order. */
export class Slots {
  #free: number;
  readonly #waiting = new Set<() => void>();
  readonly #onWait: (() => void) | undefined;

  /** `onWait` is called for each operation that must wait. */
  constructor(count: number, onWait?: () => void) {
    this.#free = count;
    this.#onWait = onWait;
  }

  /** Each call needs one `release`. */
  acquire(): Promise<void> {
    if (this.#free === 0) {
      this.#onWait?.();
      return new Promise((resolve) => this.#waiting.add(resolve));
    }
    this.#free--;
    return Promise.resolve();
  }

  release(): void {
    const [next] = this.#waiting;
    if (next === undefined) this.#free++;
    else this.#waiting.delete(next);
    next?.();
  }

  async run<Result>(work: () => Promise<Result>): Promise<Result> {
    await this.acquire();
    try {
      return await work();
    } finally {
      this.release();
    }
  }
}
