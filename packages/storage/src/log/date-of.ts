/** The largest time that has a date. */
const DATE_MAX = 8.64e15;

/** A time of a record for people to read; it may be any number. */
export function dateOf(time: number): string {
  return Math.abs(time) <= DATE_MAX ? new Date(time).toISOString() : 'no date';
}
