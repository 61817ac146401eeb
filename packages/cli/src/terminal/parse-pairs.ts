import { CommandFailure } from '../command-failure.ts';

/** Parses the `name=value` values of a repeatable option, in order. */
export function parsePairs(option: string, pairs: readonly string[]): [name: string, value: string][] {
  return pairs.map((pair) => {
    const equals = pair.indexOf('=');
    if (equals < 1) throw new CommandFailure('usage', `--${option} ${pair}: write it as name=value`);
    return [pair.slice(0, equals), pair.slice(equals + 1)];
  });
}
