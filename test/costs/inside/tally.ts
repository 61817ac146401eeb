/** How often each thing happened. What never did is not there. */
export type Counts = Readonly<Record<string, number>>;

export class Tally {
  #counts: Record<string, number> = {};

  add(name: string, by = 1): void {
    if (by !== 0) this.#counts[name] = (this.#counts[name] ?? 0) + by;
  }

  of(name: string): number {
    return this.#counts[name] ?? 0;
  }

  /** Since the last time. */
  take(): Counts {
    const counts = this.#counts;
    this.#counts = {};
    return counts;
  }
}
