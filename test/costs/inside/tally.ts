/** Counts by name. A count of zero is omitted. */
export type Counts = Readonly<Record<string, number>>;

export class Tally {
  #counts: Record<string, number> = {};

  add(name: string, by = 1): void {
    if (by !== 0) this.#counts[name] = (this.#counts[name] ?? 0) + by;
  }

  of(name: string): number {
    return this.#counts[name] ?? 0;
  }

  /** Returns the counts and resets them. */
  take(): Counts {
    const counts = this.#counts;
    this.#counts = {};
    return counts;
  }
}
