import { UNPRINTABLE } from './printable.ts';

const ESCAPED = new RegExp(`${UNPRINTABLE.source}|['\\\\]`, 'gu');

/** Any text as one word of a command. An unprintable character is written as its bytes, in the `$'…'` of a shell. */
export function shellWord(word: string): string {
  if (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(word)) return word;
  if (word.search(UNPRINTABLE) < 0) return `'${word.replaceAll("'", "'\\''")}'`;
  return `$'${word.replace(ESCAPED, asBytes)}'`;
}

function asBytes(character: string): string {
  return Array.from(new TextEncoder().encode(character), (byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');
}
