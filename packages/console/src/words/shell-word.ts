import { printable } from './printable.ts';

/** Any text as one word of a command. */
export function shellWord(word: string): string {
  return /^[\w:=,./@-]+$/.test(word) ? word : `'${printable(word).replaceAll("'", "'\\''")}'`;
}
