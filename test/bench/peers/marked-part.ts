import { readFileSync, writeFileSync } from 'node:fs';

const BEGIN = '<!-- bench:peers report: begin -->';
const END = '<!-- bench:peers report: end -->';

/** Replaces the text between the two markers of a Markdown file. */
export function replaceMarked(file: string, part: string): void {
  const text = readFileSync(file, 'utf8');
  const [begin, end] = [text.indexOf(BEGIN), text.indexOf(END)];
  if (begin < 0 || end < begin) throw new Error(`the results go between the lines ${BEGIN} and ${END}; add them`);
  writeFileSync(file, `${text.slice(0, begin)}${BEGIN}\n\n${part}\n${text.slice(end)}`);
}
