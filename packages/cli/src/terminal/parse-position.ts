import { logEdgeOf } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import { parseTime } from './parse-time.ts';

/** Parses a position in a topic: `beginning` or `earliest`, `end` or `latest`, or a time. Throws a CommandFailure. */
export function parsePosition(option: string, text: string): 'beginning' | 'end' | { readonly timestamp: number } {
  const position = logEdgeOf(text);
  if (position !== undefined) return position;
  if (/^\d/.test(text)) return { timestamp: parseTime(option, text) };
  const forms = 'expected beginning, end, a number, or a UTC time such as 2026-01-31T12:00';
  throw new CommandFailure('usage', `--${option} ${text}: ${forms}`);
}
