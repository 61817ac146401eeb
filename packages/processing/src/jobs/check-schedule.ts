// Rejects schedules that are valid here, but that their authors mean in another way. Stored jobs are not checked.
import { invalidConfig } from '@moldau/core';

/** `Intl` also accepts Java's ids of three letters, in which BST is Bangladesh and AST is Alaska. */
const SHORT_IANA_NAMES = /^(UTC|UCT|GMT|CET|EET|MET|WET|EST|MST|HST|PRC|ROC|ROK)$/i;

export function checkTimeZone(timeZone: string): void {
  if (/^[a-z]{3}$/i.test(timeZone) && !SHORT_IANA_NAMES.test(timeZone))
    throw invalidConfig(
      `the time zone "${timeZone}" is an abbreviation, which can stand for several zones`,
      "use an IANA name such as 'Europe/London'",
    );
}

export function checkCronDialect(expression: string): void {
  const what = `the cron expression ${JSON.stringify(expression)}`;
  const fields = expression.trim().split(/\s+/);
  if (fields.length === 6 && (fields[2] === '?' || fields[4] === '?' || /^\d{4}/.test(fields[5]!)))
    throw invalidConfig(
      `${what} ends with a year, as in Amazon EventBridge, but here six fields begin with the second`,
      "put '0 ' in front of it, and write weekdays as names",
    );
  if (fields.length < 5) return;
  const [second, minute, hour, day, month, weekday = '', year] = fields.length === 5 ? ['0', ...fields] : fields;
  if ([second, minute, hour, month, year].some((field) => field?.includes('?')))
    throw invalidConfig(`${what} has a ?, which is valid only for the day or the weekday`, 'write * or a number');
  // Quartz has no weekday 0. A number after # or / is not a weekday.
  const numbers: string[] = weekday.match(/(?<![#/\d])\d+/g) ?? [];
  if (fields.length > 5 && day === '?' && numbers.length > 0 && !numbers.includes('0') && weekday !== '1-7')
    throw invalidConfig(
      `${what} has a number as its weekday, and Sunday is 1 in Quartz but 0 here`,
      'write weekdays as names, such as MON-FRI or FRI#3',
    );
}
