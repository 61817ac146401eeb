import { shellWord } from '@moldau/operations/terminal';

/** False and undefined are omitted. */
export type Word = string | number | false | undefined | readonly Word[];

/** Builds a POSIX shell command in which each text is quoted as exactly one word. */
export function shellLine(words: readonly Word[]): string {
  return words
    .flatMap((word) => {
      if (word === false || word === undefined) return [];
      return typeof word === 'object' ? shellLine(word) || [] : shellWord(String(word));
    })
    .join(' ');
}
