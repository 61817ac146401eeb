import type { Check } from '@moldau/console';

/** A record of Write, and where it stands or was said to stand. */
export interface Numbered {
  readonly number: number;
  readonly offset: number;
}

/** `read`: in the order of the log. */
export function tally(acknowledged: readonly Numbered[], read: readonly Numbered[]): Check {
  const offsetOf = new Map(read.toReversed().map(({ offset, number }) => [number, offset]));
  // A broker that only remembers to have a record names no offset.
  const isFound = ({ offset, number }: Numbered) =>
    offset < 0 ? offsetOf.has(number) : offsetOf.get(number) === offset;
  const found = acknowledged.filter(isFound).length;
  let [highest, disordered] = [0, 0];
  for (const { number } of read) {
    if (number <= highest) disordered++;
    else highest = number;
  }
  return { acknowledged: acknowledged.length, found, disordered };
}
