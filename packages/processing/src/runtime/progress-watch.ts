/** Measures how long a task has had lag without making progress, whatever the reason. */
export class ProgressWatch {
  /** Whether the task has made progress, or has had no lag, since it started. */
  hasBegun = false;
  #stuckSince: number | undefined;

  progressed(): void {
    this.hasBegun = true;
    this.#stuckSince = undefined;
  }

  /** The status calls it every second, with the time by the monotonic clock. */
  stuckMs(now: number, hasLag: boolean): number {
    if (hasLag) this.#stuckSince ??= now;
    else this.progressed();
    return now - (this.#stuckSince ?? now);
  }
}
