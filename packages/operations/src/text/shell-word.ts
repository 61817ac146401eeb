import { UNPRINTABLE } from './printable.ts';

const ESCAPED = new RegExp(`${UNPRINTABLE.source}|['\\\\]`, 'gu');

/** Quotes text as one shell word. Unprintable characters are written as bytes inside `$'…'`. */
export function shellWord(word: string): string {
  if (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(word)) return word;
  if (word.search(UNPRINTABLE) < 0) return `'${word.replaceAll("'", "'\\''")}'`;
  return `$'${word.replace(ESCAPED, asBytes)}'`;
}

function asBytes(character: string): string {
  return Array.from(new TextEncoder().encode(character), (byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');
}
