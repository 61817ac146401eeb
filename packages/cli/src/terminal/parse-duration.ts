import { durationOf } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import { rejectThousandsSeparator } from './parse-number.ts';

export { formatDuration } from '@moldau/operations';

/** Parses `500ms`, `15s`, `1m30s`, `7d` or `PT1H30M` to milliseconds. A bare number is milliseconds. */
export function parseDuration(option: string, text: string): number {
  rejectThousandsSeparator(`--${option} ${text}`, text);
  const ms = durationOf(text);
  if (ms === undefined)
    throw new CommandFailure('usage', `--${option} ${text}: expected a duration such as 500ms, 15s or 2m`);
  return ms;
}
