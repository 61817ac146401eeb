import type { Ports } from '@moldau/core';

const BUDGETS = [4096, 65_536, 1_048_576, undefined] as const;

/** Returns the option for a consumer's memory budget. Most are so small that its partitions must take turns. */
export function randomMemoryBudget({ random }: Ports): { readonly fetchBufferBytes: number | undefined } {
  return { fetchBufferBytes: BUDGETS[random.integer(BUDGETS.length)] };
}
