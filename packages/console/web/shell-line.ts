import { shellWord } from '@moldau/operations/terminal';

/** What is false or undefined is left out. */
export type Word = string | number | false | undefined | readonly Word[];

/** A command for a POSIX shell, in which any text is one word and nothing more. */
export function shellLine(words: readonly Word[]): string {
  return words
    .flatMap((word) => {
      if (word === false || word === undefined) return [];
      return typeof word === 'object' ? shellLine(word) || [] : shellWord(String(word));
    })
    .join(' ');
}
