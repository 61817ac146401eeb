import { shellWord } from '@moldau/operations/terminal';

/** False and undefined are omitted. */
export type Word = string | number | false | undefined | readonly Word[];

/** The positional arguments of a `moldau` command, after `--` if it would take one for an option or a call for help. */
export function operands(...words: readonly Word[]): Word {
  return words.some((word) => /^(?:-|help$)/.test(String(word))) ? ['--', ...words] : words;
}

/** Builds a POSIX shell command in which each text is quoted as exactly one word. A list after `--` goes last. */
export function shellLine(words: readonly Word[]): string {
  const rank = (word: Word) => Number(typeof word === 'object' && word[0] === '--');
  return words
    .toSorted((one, other) => rank(one) - rank(other))
    .flatMap((word) => {
      if (word === false || word === undefined) return [];
      return typeof word === 'object' ? shellLine(word) || [] : shellWord(String(word));
    })
    .join(' ');
}
