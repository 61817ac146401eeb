/** Any text as one word of a command. A control character is written as its bytes, in the `$'…'` of a shell. */
export function shellWord(word: string): string {
  if (/^[\w:=,./@-]+$/.test(word)) return word;
  if (!/\p{Cc}/u.test(word)) return `'${word.replaceAll("'", "'\\''")}'`;
  const escaped = (character: string) => Buffer.from(character).toString('hex').replace(/../g, '\\x$&');
  return `$'${word.replace(/[\p{Cc}'\\]/gu, escaped)}'`;
}
