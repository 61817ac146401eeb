import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { chart } from './chart.ts';
import { inOrder } from './results.ts';
import type { Row } from './row.ts';
import { describeConditions, growthTable, notesOf, resultsTable } from './tables.ts';

const BEGIN = '<!-- bench:peers report: begin -->';
const END = '<!-- bench:peers report: end -->';

/** Replaces the text between the two markers of a Markdown page, and writes the chart next to the page. */
export function writePage(page: string, measured: readonly Row[]): void {
  const text = readFileSync(page, 'utf8');
  const [begin, end] = [text.indexOf(BEGIN), text.indexOf(END)];
  if (begin < 0 || end < begin) throw new Error(`the results go between the lines ${BEGIN} and ${END}; add them`);
  const picture = `${page.replace(/\.md$/, '')}.svg`;
  const rows = inOrder(measured);
  const bounded = rows.filter(({ least }) => least !== undefined);
  const growth = rows.filter(({ id }) => id.startsWith('growth-'));
  // The growth table has no column for notes, so each of its notes names its workload.
  const growthNotes = growth.flatMap((row) => notesOf(row).map((note) => `${row.what}: ${note}`));
  const notes = [...new Set([...bounded.flatMap(notesOf), ...growthNotes])];
  const parts = [
    describeConditions(rows),
    ...(bounded.length === 0
      ? []
      : [`![The ratios of the table as bars](${basename(picture)})\n`, resultsTable(bounded, notes)]),
    notes.map((note, index) => `${index + 1}. ${note}\n`).join(''),
    ...(growth.length === 0 ? [] : ['### Growth with the number of partitions\n', growthTable(growth)]),
  ];
  if (bounded.length > 0) writeFileSync(picture, chart(bounded));
  writeFileSync(page, `${text.slice(0, begin)}${BEGIN}\n\n${parts.join('\n')}\n${text.slice(end)}`);
}
