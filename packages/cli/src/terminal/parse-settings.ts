import { ownNameOf, type Settings } from '@moldau/core';
import { parsePairs } from './parse-pairs.ts';

/**
 * Parses `name=value` settings, with canonical names and trimmed values. If a name is repeated, the last value applies.
 */
export function parseSettings(option: string, pairs: readonly string[], settings: Settings): Record<string, string> {
  return Object.fromEntries(
    parsePairs(option, pairs).map(([name, value]) => [ownNameOf(name, settings), value.trim()]),
  );
}
