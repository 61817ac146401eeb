import { firstIndex, getOrCreate, invalidConfig } from '@moldau/core';
import { Cron } from 'croner';

const SCHEDULES_MAX = 1000;

/** Jobs often share a schedule, and a time zone makes each computation slow. */
const schedules = new Map<string, Schedule>();
/** Each has much native memory, which the garbage collector does not count. The names are finite, apart from their case. */
const zones = new Map<string, Intl.DateTimeFormat>();

/** Returns the first time of the schedule after `after`, if it has one. Throws INVALID_CONFIG for an invalid schedule. */
export function nextCronTime(expression: string, timeZone: string, after: number): number | undefined {
  const key = JSON.stringify([expression, timeZone]);
  if (schedules.size >= SCHEDULES_MAX && !schedules.has(key)) schedules.delete(schedules.keys().next().value!);
  return getOrCreate(schedules, key, () => new Schedule(expression, timeZone)).next(after);
}

const DAY_MS = 86_400_000;

/** The library matches local times, written as if they were UTC. This class decides what a change of the clocks means. */
class Schedule {
  readonly #cron: Cron;
  readonly #zone: Intl.DateTimeFormat;
  #last = { after: Number.POSITIVE_INFINITY, next: 0 };

  constructor(expression: string, timeZone: string) {
    try {
      const create = () => new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
      this.#zone = getOrCreate(zones, timeZone.toLowerCase(), create);
    } catch {
      throw invalidConfig(`the time zone ${JSON.stringify(timeZone)} is unknown`, "use a name such as 'Europe/Prague'");
    }
    try {
      if (expression.includes(':')) throw new TypeError('it has a colon'); // The library would take it for a date.
      this.#cron = new Cron(expression.trim(), { utcOffset: 0, sloppyRanges: true }); // It allows `0/15`.
    } catch (error) {
      const what = `the cron expression ${JSON.stringify(expression)} is invalid (${(error as Error).message})`;
      throw invalidConfig(what, "write minute, hour, day, month and weekday, such as '30 9 * * MON-FRI'");
    }
  }

  next(after: number): number | undefined {
    if (after >= this.#last.after && after < this.#last.next) return this.#last.next;
    // A repeated local time runs only the first time, so the search begins at the latest one that the clocks have shown.
    const change = this.#changeNear(after);
    const shown =
      after < change.at ? after + change.before : Math.max(after + change.after, change.at + change.before - 1);
    const local = this.#cron.nextRun(new Date(shown))?.getTime();
    if (local === undefined) return undefined;
    const { at, before, after: later } = this.#changeNear(local);
    // A skipped local time runs at the end of the gap.
    this.#last = { after, next: local - before < at ? local - before : Math.max(local - later, at) };
    return this.#last.next;
  }

  /** The zone's offsets a day before and after this time, and when the second begins. */
  #changeNear(time: number): { readonly at: number; readonly before: number; readonly after: number } {
    const from = Math.floor(time) - DAY_MS;
    const [before, after] = [this.#offsetAt(from), this.#offsetAt(from + 2 * DAY_MS)];
    const sinceMs = before === after ? 0 : firstIndex(0, 2 * DAY_MS, (ms) => this.#offsetAt(from + ms) !== before);
    return { at: from + sinceMs, before, after };
  }

  #offsetAt(time: number): number {
    const [, sign, hours = 0, minutes = 0] = /GMT(.)(\d+):(\d+)/.exec(this.#zone.format(time)) ?? [];
    return (sign === '+' ? 1 : -1) * (60 * Number(hours) + Number(minutes)) * 60_000;
  }
}
