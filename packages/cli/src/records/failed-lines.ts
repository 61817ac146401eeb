import { printable } from '@moldau/operations/terminal';

interface Range {
  readonly first: number;
  last: number;
}

const RANGES_PER_LINE = 20;

/**
 * Reports the input lines that failed. Each reason is printed when it first occurs, and its other lines are listed at
 * the end. A topic that is deleted midway thus causes one message instead of thousands.
 */
export class FailedLines {
  readonly #write: (text: string) => void;
  readonly #open = new Map<string, Range[]>();
  #count = 0;

  constructor(write: (text: string) => void) {
    this.#write = write;
  }

  get count(): number {
    return this.#count;
  }

  add(line: number, reason: string): void {
    this.#count++;
    const ranges = this.#open.get(reason);
    if (ranges === undefined) {
      this.#write(`line ${line}: ${printable(reason)}\n`);
      this.#open.set(reason, []);
      return;
    }
    const latest = ranges.at(-1);
    if (latest?.last === line - 1) latest.last = line;
    else ranges.push({ first: line, last: line });
  }

  /** Prints the failed lines that have not been reported yet. */
  flush(): void {
    for (const [reason, ranges] of this.#open) {
      const merged = inOrder(ranges).map(({ first, last }) => (first === last ? `${first}` : `${first} to ${last}`));
      for (let at = 0; at < merged.length; at += RANGES_PER_LINE) {
        const named = merged.slice(at, at + RANGES_PER_LINE).join(', ');
        this.#write(`also ${/\D/.test(named) ? 'lines' : 'line'} ${named}: ${printable(reason)}\n`);
      }
    }
    this.#open.clear();
  }
}

/** Sorts and merges ranges. Partitions fail one at a time, and their lines are interleaved. */
function inOrder(ranges: Range[]): Range[] {
  const merged: Range[] = [];
  for (const range of ranges.sort((a, b) => a.first - b.first)) {
    const latest = merged.at(-1);
    if (latest?.last === range.first - 1) latest.last = range.last;
    else merged.push(range);
  }
  return merged;
}
