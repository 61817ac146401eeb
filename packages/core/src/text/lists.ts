const ID_MAX = 2 ** 31 - 1;
/** Limits the ids that the ranges of one list stand for, so that a short text cannot take much memory. */
const RANGE_IDS_MAX = 10_000;

/** Splits a list at its commas. It trims the items and drops the empty ones. */
export function listOf(given: string | readonly string[]): string[] {
  return [given].flat().flatMap((text) => text.split(',').flatMap((item) => item.trim() || []));
}

/** Like `listOf`, for items that cannot contain white space, such as topic names. White space separates them too. */
export function wordsOf(given: string | readonly string[]): string[] {
  return listOf(given).flatMap((item) => item.split(/\s+/));
}

/**
 * Parses ids of nodes or partitions, such as `4`, `4,5` and `0-2`, in their order and with any repetitions. Returns
 * undefined if there is none, or if a word is neither an id nor a range.
 */
export function idsOf(given: string | readonly string[]): number[] | undefined {
  const words = wordsOf(given);
  const ids: number[] = [];
  for (const word of words) {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(word) ?? [];
    const [from, to] = [Number(first), Number(last)];
    if (!(from <= to && to <= ID_MAX && ids.length + to - from < RANGE_IDS_MAX + words.length - 1)) return undefined;
    for (let id = from; id <= to; id++) ids.push(id);
  }
  return ids.length === 0 ? undefined : ids;
}
