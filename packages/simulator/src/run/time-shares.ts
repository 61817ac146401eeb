/** The number of profiler samples per package. */
export type TimeShares = Readonly<Record<string, number>>;

const SHOWN_MIN = 0.01;

/** Returns the packages that took at least 1% of the time with their shares, largest first. */
export function largestShares(threads: readonly TimeShares[]): (readonly [name: string, share: number])[] {
  const sums = new Map<string, number>();
  for (const shares of threads)
    for (const [name, samples] of Object.entries(shares)) sums.set(name, (sums.get(name) ?? 0) + samples);
  const total = [...sums.values()].reduce((sum, samples) => sum + samples, 0);
  const shares = Array.from(sums, ([name, samples]) => [name, samples / total] as const);
  return shares.filter(([, share]) => share >= SHOWN_MIN).sort(([, a], [, b]) => b - a);
}
