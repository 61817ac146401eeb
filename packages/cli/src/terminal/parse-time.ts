import { timeOf } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';

/** Milliseconds since 1970, of a number of them or of a date. Throws a CommandFailure. */
export function parseTime(option: string, text: string): number {
  try {
    return timeOf(text, Date.now());
  } catch (error) {
    throw new CommandFailure('usage', `--${option} ${text}: ${(error as Error).message}`);
  }
}
