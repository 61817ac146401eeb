// Divides event time into the windows whose bounds do not depend on the records.
import { invalidConfig } from '@moldau/core';
import { checkTimeZone } from '../jobs/check-schedule.ts';
import { checkIntegers, checkTexts } from '../runtime/argument-checks.ts';
import { checkChoice } from '../topology/check-arguments.ts';
import type { CalendarWindowOptions, FixedWindowOptions } from '../topology/stream-contract.ts';
import type { Shape } from './operator.ts';

const WINDOWS_PER_RECORD_MAX = 1000;
const DAY_MS = 86_400_000;
const DAYS_MAX = { day: 1, week: 7, month: 31 } as const;
const WEEKDAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'] as const;

interface Bounds {
  readonly start: number;
  readonly end: number;
}

export interface WindowBounds {
  readonly shape: Shape;
  readonly longestMs: number;
  containing(time: number): readonly Bounds[];
}

export function fixedBounds(label: string, options: FixedWindowOptions<never, never, unknown>): WindowBounds {
  const { sizeMs, advanceMs = sizeMs } = options;
  if (sizeMs === undefined)
    throw invalidConfig(`${label} has no length`, "pass sizeMs, a period such as 'day', or gapMs for sessions");
  checkIntegers({ sizeMs, advanceMs }, 1, label);
  if (advanceMs > sizeMs || sizeMs > advanceMs * WINDOWS_PER_RECORD_MAX)
    throw invalidConfig(`${label} with advanceMs=${advanceMs}`, 'use at most sizeMs, and at least a thousandth of it');
  return {
    shape: { sizeMs, advanceMs },
    longestMs: sizeMs,
    containing(time) {
      const windows: Bounds[] = [];
      const first = Math.max(Math.floor((time - sizeMs) / advanceMs) + 1, 0) * advanceMs;
      for (let start = first; start <= time; start += advanceMs) windows.push({ start, end: start + sizeMs });
      return windows;
    },
  };
}

export function calendarBounds(label: string, options: CalendarWindowOptions<never, never, unknown>): WindowBounds {
  const { period, timeZone = 'UTC', firstDayOfWeek = 'monday' } = options;
  checkChoice('period', period, Object.keys(DAYS_MAX), label);
  checkChoice('firstDayOfWeek', firstDayOfWeek, WEEKDAYS, label);
  if (period !== 'week' && options.firstDayOfWeek !== undefined)
    throw invalidConfig(`${label} has firstDayOfWeek, but its period is a ${period}`, 'remove the option');
  checkTexts({ timeZone }, label);
  checkTimeZone(timeZone);
  try {
    Temporal.Instant.fromEpochMilliseconds(0).toZonedDateTimeISO(timeZone);
  } catch {
    throw invalidConfig(`${label} with the unknown timeZone '${timeZone}'`, "use an IANA name such as 'Europe/London'");
  }
  const firstDayOf = (date: Temporal.PlainDate) => {
    const intoWeek = (date.dayOfWeek + 6 - WEEKDAYS.indexOf(firstDayOfWeek)) % 7;
    return period === 'month' ? date.with({ day: 1 }) : date.subtract({ days: period === 'week' ? intoWeek : 0 });
  };
  const length = { [`${period}s`]: 1 };
  const startOf = (date: Temporal.PlainDate) => date.toZonedDateTime(timeZone).epochMilliseconds;
  const boundsOf = (time: number): Bounds => {
    let first = firstDayOf(Temporal.Instant.fromEpochMilliseconds(time).toZonedDateTimeISO(timeZone).toPlainDate());
    // A clock that is set back across midnight shows the former day again.
    if (time >= startOf(first.add(length))) first = first.add(length);
    return { start: startOf(first), end: startOf(first.add(length)) };
  };
  /** The windows of the last records, because a calendar is slow. */
  let recent: Bounds[] = [];
  return {
    shape: { period, timeZone, firstDayOfWeek },
    // A change of the clocks lengthens a day.
    longestMs: (DAYS_MAX[period] + 1) * DAY_MS,
    containing(time) {
      const known = recent.find(({ start, end }) => start <= time && time < end);
      if (known === undefined) recent = [boundsOf(time), ...recent.slice(0, 7)];
      return [known ?? recent[0]!];
    },
  };
}
