import { idsOf } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';

/** Parses a list of distinct broker ids, such as `1,2,3` or `1-3`. Throws a CommandFailure. */
export function parseBrokers(option: string, text: string): number[] {
  const ids = idsOf(text);
  if (ids === undefined || new Set(ids).size < ids.length)
    throw new CommandFailure('usage', `--${option} ${text}: expected distinct broker ids, such as 1,2,3`);
  return ids;
}
