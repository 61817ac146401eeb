import type { Counts } from './inside/tally.ts';

/** The allowed count of each operation, with its reason. An operation that is not listed must not occur. */
export type Limits = Readonly<Record<string, readonly [limit: number, reason: string]>>;

export const ABOVE = 'above its limit';

/** Describes each count that differs from its limit, with the remedy. */
export function offLimits(counts: Counts, limits: Limits): string[] {
  return Object.keys({ ...limits, ...counts }).flatMap((name) => {
    const count = counts[name] ?? 0;
    const [limit, reason] = limits[name] ?? [0, 'nothing needs it'];
    if (count > limit)
      return `${name}: ${count} is ${ABOVE} of ${limit} (${reason}); remove the cost, because limits are never raised`;
    return count < limit
      ? `${name}: ${count} is below its limit of ${limit}; lower the limit, so that the gain stays`
      : [];
  });
}
