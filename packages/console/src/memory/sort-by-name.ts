import type { Turns } from '../turns.ts';

const ROWS_AT_ONCE = 500;

/** Sorts in slices, and merges those. */
export async function sortByName<Row>(
  turns: Turns,
  rows: readonly Row[],
  nameOf: (row: Row) => string,
): Promise<Row[]> {
  if (rows.length <= ROWS_AT_ONCE) {
    if (turns.isOver) await turns.next();
    return rows.toSorted((one, other) => (nameOf(one) < nameOf(other) ? -1 : 1));
  }
  const left = await sortByName(turns, rows.slice(0, rows.length >> 1), nameOf);
  const right = await sortByName(turns, rows.slice(rows.length >> 1), nameOf);
  const merged: Row[] = [];
  for (let [l, r] = [0, 0]; l + r < rows.length; ) {
    if (merged.length % ROWS_AT_ONCE === 0 && turns.isOver) await turns.next();
    const isLeft = r === right.length || (l < left.length && nameOf(left[l]!) < nameOf(right[r]!));
    merged.push(isLeft ? left[l++]! : right[r++]!);
  }
  return merged;
}
