import { minOf } from '../long-lists.ts';

/** Returns the name closest to `typed`, or undefined if none is within `maxDistance` edits. */
export function nearestName(
  typed: string,
  names: Iterable<string>,
  maxDistance = Math.max(2, Math.floor(typed.length / 3)),
): string | undefined {
  let nearest: string | undefined;
  let bestDistance = maxDistance + 1;
  for (const name of names) {
    const distance = editDistance(typed, name, bestDistance);
    if (distance >= bestDistance) continue;
    bestDistance = distance;
    nearest = name;
  }
  return nearest;
}

/**
 * Counts insertions, deletions, replacements and swaps of neighbors. Stops early and returns `limit` once the count
 * reaches it.
 */
function editDistance(from: string, to: string, limit: number): number {
  if (Math.abs(from.length - to.length) >= limit) return limit;
  let before: number[] = [];
  let row = Array.from({ length: to.length + 1 }, (_, column) => column);
  for (let i = 1; i <= from.length; i++) {
    const next = [i];
    for (let j = 1; j <= to.length; j++) {
      const replaced = row[j - 1]! + (from[i - 1] === to[j - 1] ? 0 : 1);
      const isSwapped = i > 1 && j > 1 && from[i - 1] === to[j - 2] && from[i - 2] === to[j - 1];
      const swapped = isSwapped ? before[j - 2]! + 1 : limit;
      next.push(Math.min(replaced, row[j]! + 1, next[j - 1]! + 1, swapped));
    }
    if (minOf(next) >= limit) return limit;
    [before, row] = [row, next];
  }
  return row[to.length]!;
}
