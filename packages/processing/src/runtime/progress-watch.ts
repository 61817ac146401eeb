/** Measures how long a task has had lag without making progress, whatever the reason. */
export class ProgressWatch {
  #stuckSince: number | undefined;

  progressed(): void {
    this.#stuckSince = undefined;
  }

  /** The status calls it every second, with the time by the monotonic clock. */
  stuckMs(now: number, hasLag: boolean): number {
    if (hasLag) this.#stuckSince ??= now;
    else this.progressed();
    return now - (this.#stuckSince ?? now);
  }
}
