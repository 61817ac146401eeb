/**
 * Removes ever smaller groups of `count` items as long as the rest still `fails`, and resolves to the numbers of the
 * items that are needed. It calls `fails` about `2 * count` times if few are (Zeller and Hildebrandt: delta debugging).
 */
export async function shrink(count: number, fails: (kept: readonly number[]) => Promise<boolean>): Promise<number[]> {
  let kept = Array.from({ length: count }, (_, number) => number);
  for (let size = Math.ceil(count / 2); size > 0; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < kept.length; ) {
      const rest = kept.toSpliced(from, size);
      if (await fails(rest)) kept = rest;
      else from += size;
    }
  }
  return kept;
}
