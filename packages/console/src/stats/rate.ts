/** A counter's value at a time in milliseconds, on the clock of the counter's node. */
export interface Reading {
  readonly at: number;
  readonly value: number;
}

/**
 * Returns the rate per second. Null without an earlier reading, or if the counter or clock went back after a restart.
 */
export function rateBetween(earlier: Reading | undefined, later: Reading): number | null {
  if (earlier === undefined || later.at <= earlier.at || later.value < earlier.value) return null;
  return ((later.value - earlier.value) * 1000) / (later.at - earlier.at);
}

/** Returns the milliseconds needed to process `left` at `rate` per second, or null if it would never finish. */
export function timeToFinish(left: number, rate: number): number | null {
  if (left <= 0) return 0;
  return rate > 0 ? (left * 1000) / rate : null;
}

/** Returns the relative distance from the mean: 0.25 is 25% above it. */
export function distanceFromMean(own: number, all: readonly number[]): number | null {
  const mean = all.reduce((sum, each) => sum + each, 0) / all.length;
  return mean > 0 ? (own - mean) / mean : null;
}
