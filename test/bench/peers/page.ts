import { writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { chart } from './chart.ts';
import { replaceMarked } from './marked-part.ts';
import { publishedRows, withoutOtherCheckout } from './published.ts';
import { inOrder } from './results.ts';
import { isLimit, type Row } from './row.ts';
import { describeConditions, growthTable, notesOf, resultsTable, warningOf } from './tables.ts';

/** Replaces the text between the two markers of a Markdown page, and writes the chart next to the page. */
export function writePage(page: string, measured: readonly Row[]): void {
  const picture = `${page.replace(/\.md$/, '')}.svg`;
  const rows = publishedRows(measured);
  const growth = inOrder(measured.filter(({ id }) => id.startsWith('growth-'))).map(withoutOtherCheckout);
  // The growth table has no column for notes, so each of its notes names its workload.
  const growthNotes = growth.flatMap((row) => notesOf(row).map((note) => `${row.what}: ${note}`));
  // The table names the warnings, and the method explains them.
  const remarks = rows.flatMap(notesOf).filter((note) => warningOf(note) === undefined);
  const notes = [...new Set([...remarks, ...growthNotes])];
  const parts = [
    describeConditions([...rows, ...growth]),
    ...(rows.length === 0
      ? []
      : [`![The ratios of the table as bars](${basename(picture)})\n`, resultsTable(rows, notes)]),
    notes.map((note, index) => `${index + 1}. ${note}\n`).join(''),
    ...(growth.length === 0 ? [] : ['### Growth with the number of partitions\n', growthTable(growth)]),
  ];
  replaceMarked(page, parts.join('\n'));
  if (rows.length > 0) writeFileSync(picture, chart(rows.filter((row) => !isLimit(row))));
}
