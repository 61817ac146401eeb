export interface DiffLine {
  readonly change: 'kept' | 'removed' | 'added';
  readonly text: string;
}

/** Above this many pairs of lines, everything between the first and the last difference counts as replaced. */
const PAIRS_MAX = 4_000_000;

/** Compares two texts by the longest sequence of lines that they have in common. */
export function lineDifferences(older: string, newer: string): DiffLine[] {
  const [from, to] = [older.split('\n'), newer.split('\n')];
  let [start, fromEnd, toEnd] = [0, from.length, to.length];
  while (start < fromEnd && from[start] === to[start]) start++;
  for (; fromEnd > start && toEnd > start && from[fromEnd - 1] === to[toEnd - 1]; toEnd--) fromEnd--;
  return [
    ...marked('kept', from.slice(0, start)),
    ...compare(from.slice(start, fromEnd), to.slice(start, toEnd)),
    ...marked('kept', from.slice(fromEnd)),
  ];
}

function compare(from: readonly string[], to: readonly string[]): DiffLine[] {
  if (from.length * to.length > PAIRS_MAX) return [...marked('removed', from), ...marked('added', to)];
  // `common[i][j]` counts the lines that `from` and `to` share, beginning at `i` and `j`.
  const common = Array.from({ length: from.length + 1 }, () => new Uint16Array(to.length + 1));
  for (let i = from.length - 1; i >= 0; i--)
    for (let j = to.length - 1; j >= 0; j--)
      common[i]![j] = from[i] === to[j] ? common[i + 1]![j + 1]! + 1 : Math.max(common[i + 1]![j]!, common[i]![j + 1]!);
  const lines: DiffLine[] = [];
  let [i, j] = [0, 0];
  while (i < from.length && j < to.length)
    if (from[i] === to[j]) {
      lines.push({ change: 'kept', text: from[i++]! });
      j++;
    } else if (common[i + 1]![j]! >= common[i]![j + 1]!) lines.push({ change: 'removed', text: from[i++]! });
    else lines.push({ change: 'added', text: to[j++]! });
  return [...lines, ...marked('removed', from.slice(i)), ...marked('added', to.slice(j))];
}

function marked(change: DiffLine['change'], lines: readonly string[]): DiffLine[] {
  return lines.map((text) => ({ change, text }));
}
