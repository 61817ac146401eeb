import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { chart } from './chart.ts';
import { inOrder } from './results.ts';
import type { Row } from './row.ts';
import { boundedFigures, footnotes, growthFigures } from './tables.ts';

const BEGIN = '<!-- bench:peers report: begin -->';
const END = '<!-- bench:peers report: end -->';

/** Replaces what stands between the two marks of a page in Markdown, and writes the chart beside it. */
export function writePage(page: string, measured: readonly Row[]): void {
  const text = readFileSync(page, 'utf8');
  const [begin, end] = [text.indexOf(BEGIN), text.indexOf(END)];
  if (begin < 0 || end < begin) throw new Error(`the figures go between the lines ${BEGIN} and ${END}; add them`);
  const picture = `${page.replace(/\.md$/, '')}.svg`;
  const rows = inOrder(measured);
  const bounded = rows.filter(({ least }) => least !== undefined);
  const growth = rows.filter(({ id }) => id.startsWith('growth-'));
  const parts = [
    ...(bounded.length === 0
      ? []
      : [`![The ratios of the table as bars](${basename(picture)})\n`, boundedFigures(bounded)]),
    ...(growth.length === 0 ? [] : [growthFigures(growth)]),
    footnotes(rows),
  ];
  if (bounded.length > 0) writeFileSync(picture, chart(bounded));
  writeFileSync(page, `${text.slice(0, begin)}${BEGIN}\n\n${parts.join('\n')}\n${text.slice(end)}`);
}
