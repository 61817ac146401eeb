/**
 * Binary search: returns the first index from `from` up to `to` that `isReached` accepts, or `to` if there is none.
 * `isReached` must also accept every index after one that it accepts.
 */
export function firstIndex(from: number, to: number, isReached: (index: number) => boolean): number {
  let low = from;
  let high = to;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isReached(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
