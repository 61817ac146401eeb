import type { Check } from '@moldau/console';

/** The sequence number in a test record's value, and the offset at which the record was read or acknowledged. */
export interface Numbered {
  readonly number: number;
  readonly offset: number;
}

/** Counts the acknowledged records that were found, and those out of order. `read` must be in log order. */
export function tally(acknowledged: readonly Numbered[], read: readonly Numbered[]): Check {
  const offsetOf = new Map(read.toReversed().map(({ offset, number }) => [number, offset]));
  // The acknowledgment of a duplicate may have no offset.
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
