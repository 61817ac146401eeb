import type { Counts } from './inside/tally.ts';

/** For each thing that may happen: how often, and why it has to. What is not named may not happen at all. */
export type Limits = Readonly<Record<string, readonly [limit: number, reason: string]>>;

export const ABOVE = 'above its limit';

/** A line for each count that is not at its limit, with what to do. */
export function offLimits(counts: Counts, limits: Limits): string[] {
  return Object.keys({ ...limits, ...counts }).flatMap((name) => {
    const count = counts[name] ?? 0;
    const [limit, reason] = limits[name] ?? [0, 'nothing needs it'];
    if (count > limit)
      return `${name}: ${count} is ${ABOVE} of ${limit} (${reason}); take the cost out, no limit is raised`;
    return count < limit
      ? `${name}: ${count} is below its limit of ${limit}; lower the limit, so that the gain stays`
      : [];
  });
}
