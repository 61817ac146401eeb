import { futureTimeWarning, timeOf } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from './print.ts';

/** Like `readTime`, and warns if the time is in the future. */
export function parseTime(option: string, text: string): number {
  const time = readTime(option, text);
  const warning = futureTimeWarning(time, Date.now());
  if (warning !== undefined)
    printNotice(`warning: --${option} ${text}: ${warning}; check the date, and note that a time without a zone is UTC`);
  return time;
}

/** Parses a date or a timestamp to milliseconds since 1970. Throws a CommandFailure. */
export function readTime(option: string, text: string): number {
  try {
    return timeOf(text, Date.now());
  } catch (error) {
    throw new CommandFailure('usage', `--${option} ${text}: ${(error as Error).message}`);
  }
}
