import { futureTimeWarning, timeOf } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from './print.ts';

/** Parses a date or a timestamp to milliseconds since 1970, and warns if it is in the future. Throws a CommandFailure. */
export function parseTime(option: string, text: string): number {
  try {
    const time = timeOf(text, Date.now());
    const warning = futureTimeWarning(time, Date.now());
    if (warning !== undefined)
      printNotice(
        `warning: --${option} ${text}: ${warning}; check the date, and note that a time without a zone is UTC`,
      );
    return time;
  } catch (error) {
    throw new CommandFailure('usage', `--${option} ${text}: ${(error as Error).message}`);
  }
}
