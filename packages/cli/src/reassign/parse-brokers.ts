import { CommandFailure } from '../command-failure.ts';

/** Parses a list of distinct broker ids, such as `1,2,3`. Throws a CommandFailure. */
export function parseBrokers(option: string, text: string): number[] {
  const ids = text.split(',').map((part) => (/^\d+$/.test(part.trim()) ? Number(part) : Number.NaN));
  if (ids.includes(Number.NaN) || new Set(ids).size < ids.length)
    throw new CommandFailure('usage', `--${option} ${text}: expected distinct broker ids, such as 1,2,3`);
  return ids;
}
