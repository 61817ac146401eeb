/** Counters that must keep rising. */
export class Progress {
  readonly #limitMs: number;
  readonly #counters = new Map<string, { readonly count: () => number; last: number; roseAt: number }>();

  constructor(limitMs: number) {
    this.#limitMs = limitMs;
  }

  watch(name: string, count: () => number, now = performance.now()): void {
    this.#counters.set(name, { count, last: 0, roseAt: now });
  }

  /** The names of the counters that have not risen within the limit. */
  stalled(now = performance.now()): string[] {
    return [...this.#counters].flatMap(([name, counter]) => {
      if (counter.count() > counter.last) Object.assign(counter, { last: counter.count(), roseAt: now });
      return now - counter.roseAt > this.#limitMs ? name : [];
    });
  }

  /** The names of the counters that have never risen. A short soak may end before they count as stalled. */
  get idle(): string[] {
    return [...this.#counters].flatMap(([name, { count }]) => (count() > 0 ? [] : name));
  }

  toString(): string {
    return Array.from(this.#counters, ([name, { count }]) => `${name} ${count()}`).join(', ');
  }
}
