/** A counter at a time of its own node's clock, in ms. */
export interface Reading {
  readonly at: number;
  readonly value: number;
}

/** A second. Null without an earlier reading, and where the counter or the clock fell: the node has started again. */
export function rateBetween(earlier: Reading | undefined, later: Reading): number | null {
  if (earlier === undefined || later.at <= earlier.at || later.value < earlier.value) return null;
  return ((later.value - earlier.value) * 1000) / (later.at - earlier.at);
}

/** How long it takes to get through so much at a rate a second, in ms. Null: it never ends. */
export function timeToFinish(left: number, rate: number): number | null {
  if (left <= 0) return 0;
  return rate > 0 ? (left * 1000) / rate : null;
}

/** 0.25: a quarter more than the mean of all. */
export function distanceFromMean(own: number, all: readonly number[]): number | null {
  const mean = all.reduce((sum, each) => sum + each, 0) / all.length;
  return mean > 0 ? (own - mean) / mean : null;
}
