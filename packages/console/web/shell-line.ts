/** What is false or undefined is left out. */
export type Word = string | number | false | undefined | readonly Word[];

/** A command for a POSIX shell, in which any text is one word and nothing more. */
export function shellLine(words: readonly Word[]): string {
  return words
    .flatMap((word) => {
      if (word === false || word === undefined) return [];
      return typeof word === 'object' ? shellLine(word) || [] : quoted(String(word));
    })
    .join(' ');
}

/** Characters that a terminal would obey, or hide, go as the bytes they are. */
function quoted(word: string): string {
  if (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(word)) return word;
  if (!/[\p{Cc}\p{Bidi_Control}]/u.test(word)) return `'${word.replaceAll("'", "'\\''")}'`;
  const escaped = (character: string) =>
    Array.from(new TextEncoder().encode(character), (byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');
  return `$'${word.replace(/[\p{Cc}\p{Bidi_Control}'\\]/gu, escaped)}'`;
}
