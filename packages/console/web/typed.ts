// Parses form input. Each function throws an Error that describes the accepted format.

import { byteSizeOf, durationOf, idsOf } from '@moldau/operations/terminal';

const TIME =
  /^(?:(\d{4})-(\d\d)-(\d\d))?(?:(?:^|[T ])(\d\d?):(\d\d)(?::(\d\d)(?:\.(\d{1,3}))?)?)? ?(Z|UTC|[+-]\d\d:\d\d)?$/i;

/** Returns the time as ISO 8601 in UTC. `14:03` means today, and a time without a zone is in the browser's zone. */
export function typedTime(text: string, now = new Date()): string {
  const [, year, month, day, hours, minutes = '0', seconds = '0', millis = '', zone] = TIME.exec(text.trim()) ?? [];
  const wrong = (why: string) => new Error(`"${text}" is not a valid time: ${why}`);
  if (year === undefined && hours === undefined) throw wrong('write 14:03 for today, or 2026-03-01 14:03');
  const [y, m, d] = year ? [+year, +month! - 1, +day!] : [now.getFullYear(), now.getMonth(), now.getDate()];
  const time = [+(hours ?? 0), +minutes, +seconds, +millis.padEnd(3, '0')] as const;
  if (time[0] > 23 || time[1] > 59 || time[2] > 59) throw wrong('a day goes from 00:00 to 23:59:59');
  const asUtc = new Date(Date.UTC(y, m, d, ...time)); // bounded: four parts of a time
  if (y < 1970) throw wrong('timestamps begin in 1970');
  if (asUtc.getUTCMonth() !== m) throw wrong('the calendar has no such day; write year-month-day');
  if (zone === undefined) return new Date(y, m, d, ...time).toISOString(); // bounded: four parts of a time
  const zoned = new Date(asUtc.toISOString().replace('Z', /\d/.test(zone) ? zone : 'Z'));
  if (Number.isNaN(zoned.getTime())) throw wrong('write its zone as Z or +01:00');
  return zoned.toISOString();
}

/** Parses an integer. Thousands separators are accepted, because the page itself shows them. */
export function typedNumber(text: string, what: string, least = 0): number {
  const value = /^[+-]?(?:\d+|\d{1,3}(?:,\d{3})+)$/.test(text.trim()) ? Number(text.replaceAll(',', '')) : Number.NaN;
  if (Number.isSafeInteger(value) && value >= least) return value;
  throw new Error(`"${text}" is not a valid ${what}: write a whole number${least < 0 ? '' : ` of at least ${least}`}`);
}

/** Parses `20 MB`, `20MiB` or a number of bytes. */
export function typedSize(text: string): number {
  const bytes = byteSizeOf(text);
  if (bytes === undefined) throw new Error(`"${text}" is not a valid size: write 20 MB, 500 kB or a number of bytes`);
  return bytes;
}

/** Parses a duration such as `7 d` or `90s` into milliseconds. */
export function typedDuration(text: string): number {
  // A form does not say which unit a bare number would have.
  const ms = /[a-z]/i.test(text) ? durationOf(text) : undefined;
  if (ms === undefined) throw new Error(`"${text}" is not a valid duration: write 30 s, 15 min, 2 h or 7 d`);
  return Math.round(ms);
}

/** Parses broker ids such as `1,2,3` or `1-3`. */
export function typedBrokers(text: string): number[] {
  const ids = idsOf(text);
  if (ids === undefined) throw new Error(`"${text}" is not a valid list of brokers: write 1,2,3 or 1-3`);
  return ids;
}

/** Parses one `name=value` per line. */
export function typedPairs(text: string, what: string): [name: string, value: string][] {
  return text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => {
      const sign = line.indexOf('=');
      if (sign < 1) throw new Error(`"${line}" is not a valid ${what}: write one name=value per line`);
      return [line.slice(0, sign).trim(), line.slice(sign + 1)];
    });
}

/** Runs a parser, and returns its value or its error. */
export function tryParse<T>(read: () => T): { value?: T; fault?: { what: string } } {
  try {
    return { value: read() };
  } catch (error) {
    return { fault: { what: (error as Error).message } };
  }
}
