import type { ConsumerRecord, LetterOrigin } from '@moldau/client';
import { wordsOf } from '@moldau/core';
import { type Arguments, INT32_MAX, repeatable } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';

/** An option without a value, as from an unset shell variable, must not select all letters. */
export const selectionOptions = {
  partition: {
    type: 'number',
    max: INT32_MAX,
    requiresArg: true,
    describe: 'Select the letters in this partition of the dead-letter topic',
  },
  offset: {
    ...repeatable,
    requiresArg: true,
    describe: 'Select the letters at these offsets of the dead-letter topic, such as 5,7-9',
  },
  key: { ...repeatable, requiresArg: true, describe: 'Select the letters with this key' },
  queue: { type: 'string', describe: 'Select the letters of this queue' },
  error: { type: 'string', describe: 'Select the letters whose error contains this text' },
} as const;

type Selecting = Arguments<typeof selectionOptions>;

/** The letters that match all the given options. */
export interface LetterSelection {
  readonly select: (letter: ConsumerRecord, origin: LetterOrigin) => boolean;
  /** Returns the offsets and keys that no selected letter has had so far. */
  readonly unmatched: () => string[];
  /** They show how `--offset` was read. */
  readonly notices: readonly string[];
}

/** Returns undefined if no option selects letters. */
export function selectLetters({ partition, offset, key, queue, error }: Selecting): LetterSelection | undefined {
  if (queue === '' || error === '')
    throw new CommandFailure('usage', `--${queue === '' ? 'queue' : 'error'} must not be empty`);
  if ([partition, queue, error, ...offset, ...key].every((given) => given === undefined)) return undefined;
  if (key.some((text) => typeof text !== 'string')) throw new CommandFailure('usage', '--key needs a value');
  const ranges = offset.flatMap(parseOffsets);
  const keys = new Map(key.map((text) => [Buffer.from(text).toString('latin1'), text]));
  const [unmatchedRanges, unmatchedKeys] = [new Set(ranges), new Map(keys)];
  return {
    notices: [
      ...offset.flatMap(groupingWarnings),
      ...(ranges.length > 0 ? [`selected offsets: ${ranges.map(({ word }) => word).join(', ')}`] : []),
    ],
    select(letter, origin) {
      if (partition !== undefined && letter.partition !== partition) return false;
      if (queue !== undefined && origin.queue !== queue) return false;
      if (error !== undefined && !origin.error?.includes(error)) return false;
      const bytes = letter.key?.toString('latin1');
      if (keys.size > 0 && (bytes === undefined || !keys.has(bytes))) return false;
      const matching = ranges.filter(({ first, last }) => first <= letter.offset && letter.offset <= last);
      if (ranges.length > 0 && matching.length === 0) return false;
      for (const range of matching) unmatchedRanges.delete(range);
      if (bytes !== undefined) unmatchedKeys.delete(bytes);
      return true;
    },
    unmatched: () => [
      ...Array.from(unmatchedRanges, ({ word }) => `--offset ${word}`),
      ...Array.from(unmatchedKeys.values(), (text) => `--key ${text}`),
    ],
  };
}

/** The console prints the offset 1234 as `1,234`, which is also a list of two offsets. */
function groupingWarnings(text: string): string[] {
  return Array.from(
    text.matchAll(/(?<![\d-])[1-9]\d{0,2}(?:[,\s]\d{3}(?!\d))+/g),
    ([word]) => `warning: --offset reads ${word} as a list; for a single offset, write ${word.replace(/\D/g, '')}`,
  );
}

function parseOffsets(text: string): { readonly word: string; readonly first: number; readonly last: number }[] {
  const words = wordsOf(text);
  const ranges = words.map((word) => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(word) ?? [];
    return { word, first: Number(first), last: Number(last) };
  });
  if (ranges.length === 0 || !ranges.every(({ first, last }) => first <= last))
    throw new CommandFailure('usage', `--offset ${text}: expected offsets and ascending ranges, such as 5,7-9`);
  return ranges;
}
