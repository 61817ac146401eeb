import { isInFuture, mistakenTime } from '@moldau/core';
import { formatDuration } from './duration.ts';

const DATE = /^(\d{4})-(\d\d)-(\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(?:Z|([+-]\d\d):?(\d\d))?)?$/i;
/**
 * A date without separators. Read as milliseconds, it would be a time around 1970 or 2600, which is surely a mistake.
 */
const DATE_IN_DIGITS = /^(20\d\d)(0[1-9]|1[0-2])(0[1-9]|[12]\d|3[01])(?:(\d\d)(\d\d)(\d\d)?)?$/;
/** A year, or a year and a month. Read as milliseconds, it would be in the first minutes of 1970. */
const YEAR_IN_DIGITS = /^(199\d|20\d\d)(0[1-9]|1[0-2])?$/;
const FORM = 'give a time as 2026-01-31 or 2026-01-31T12:00 in UTC, as 2026-01-31T12:00+01:00, or in ms since 1970';

/**
 * Parses a date or a number into milliseconds since 1970. A date without a zone is in UTC, as in Kafka's tools. Throws
 * an Error for invalid input.
 */
export function timeOf(text: string, now: number): number {
  const isNumber = /^\d+$/.test(text);
  const time = isNumber ? Number(text) : timeOfDate(text);
  const mistake = isNumber ? (mistakenDate(text) ?? mistakenTime(time, now)) : undefined;
  if (mistake !== undefined) throw new Error(mistake);
  if (time < 0) throw new Error('the time must not be before 1970');
  return time;
}

/** Returns a warning if the time is in the future, which is usually a typo or a local time without its zone. */
export function futureTimeWarning(time: number, now: number): string | undefined {
  return isInFuture(time, now) ? `the time is ${formatDuration(time - now)} in the future` : undefined;
}

function mistakenDate(text: string): string | undefined {
  const [, year, month = '01', day = '01', ...clock] = DATE_IN_DIGITS.exec(text) ?? YEAR_IN_DIGITS.exec(text) ?? [];
  if (year === undefined) return undefined;
  const time = clock[0] === undefined ? '' : `T${clock.filter((part) => part !== undefined).join(':')}`;
  return `a number counts as ms since 1970; write the date as ${year}-${month}-${day}${time}`;
}

function timeOfDate(text: string): number {
  const [, year, month, day, clock = '00:00', hours = '+00', minutes = '00'] = DATE.exec(text) ?? [];
  const time = Date.parse(`${year}-${month}-${day}T${clock}${hours}:${minutes}`);
  if (Number.isNaN(time)) throw new Error(FORM);
  const days = new Date(Date.UTC(Number(year), Number(month), 0)).getUTCDate();
  if (Number(day) > days) throw new Error(`${year}-${month} has ${days} days`); // `Date.parse` would roll over
  return time;
}
