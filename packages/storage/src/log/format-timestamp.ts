/** The largest timestamp that a `Date` can represent. */
const DATE_MAX = 8.64e15;

/** Formats a record timestamp for a message. Producers can send any number, so it may not be a valid date. */
export function formatTimestamp(time: number): string {
  return Math.abs(time) <= DATE_MAX ? new Date(time).toISOString() : 'no date';
}
