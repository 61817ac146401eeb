import { timeOf } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';

/** Parses a date or a timestamp to milliseconds since 1970. Throws a CommandFailure. */
export function parseTime(option: string, text: string): number {
  try {
    return timeOf(text, Date.now());
  } catch (error) {
    throw new CommandFailure('usage', `--${option} ${text}: ${(error as Error).message}`);
  }
}
