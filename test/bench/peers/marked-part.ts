import { readFileSync, writeFileSync } from 'node:fs';

/** Replaces the text between the two markers of a Markdown file. */
export function replaceMarked(file: string, part: string, marker = 'bench:peers report'): void {
  const [first, last] = [`<!-- ${marker}: begin -->`, `<!-- ${marker}: end -->`];
  const text = readFileSync(file, 'utf8');
  const [begin, end] = [text.indexOf(first), text.indexOf(last)];
  if (begin < 0 || end < begin) throw new Error(`the results go between the lines ${first} and ${last}; add them`);
  writeFileSync(file, `${text.slice(0, begin)}${first}\n\n${part}\n${text.slice(end)}`);
}
