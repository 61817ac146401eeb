import { Column, lettersOf } from './offset-rows.ts';
import { type Line, type Row, rowOf, SEPARATORS } from './table-cells.ts';

/** The row that names the columns of an offsets table, and their positions. */
export interface Heading extends Row {
  /** -1 without such a column. */
  readonly group: number;
  readonly topic: number;
  readonly partition: number;
  /** Empty without an offset column, and more than one if several have the same name. */
  readonly offsets: readonly number[];
  /** Another column that the author may have meant. */
  readonly unusedOffset: number | undefined;
}

/** Undefined if the line is not a heading. `next` is the line below it. */
export function headingOf(line: Line, next: Line | undefined): Heading | undefined {
  if (!/topic/i.test(line.text) || !/partition/i.test(line.text)) return undefined;
  const rows = SEPARATORS.map((separator) => (separator === ' ' ? alignedNames(line, next) : rowOf(line, separator)));
  const headings = rows.flatMap((row) => columnsOf(row) ?? []);
  const heading = headings.find(({ offsets }) => offsets.length > 0) ?? headings[0];
  if (heading === undefined || !/^\s*#(?![,;\t])/.test(line.text)) return heading;
  // A comment is a heading only if it is nothing but the names of columns.
  const names = heading.cells.map(lettersOf).filter((name) => name !== '');
  return names.every((name) => /^lag$|offset$/.test(name) || Object.values(Column).some((column) => column.test(name)))
    ? heading
    : undefined;
}

function columnsOf(row: Row): Heading | undefined {
  const names = row.cells.map(lettersOf);
  const positions = (column: RegExp) => names.flatMap((name, position) => (column.test(name) ? position : []));
  const [group = -1, topic, partition] = [Column.group, Column.topic, Column.partition].map((it) => positions(it)[0]);
  if (topic === undefined || partition === undefined) return undefined;
  // A group and a topic may have these names. Then the partition and the offset follow.
  if (row.cells.slice(Math.max(topic, partition) + 1).filter((cell) => /^\d+$/.test(cell)).length === 2)
    return undefined;
  const [planned, current, plain] = [
    positions(Column.newOffset),
    positions(Column.currentOffset),
    positions(Column.offset),
  ];
  if (planned.length > 0) return { ...row, group, topic, partition, offsets: planned, unusedOffset: undefined };
  // Released versions prefer Kafka's `CURRENT-OFFSET` to `offset`, and `offset` to every other spelling of that name.
  const prefersCurrent = plain.length === 0 || current.some((at) => /^current-offset$/i.test(row.cells[at]!));
  const [offsets, unused] = prefersCurrent ? [current, plain] : [plain, current];
  return { ...row, group, topic, partition, offsets, unusedOffset: unused[0] };
}

/** If the heading has more words than the next line, a name such as `Current Offset` has two, or `#` marks a comment. */
function alignedNames(line: Line, next: Line | undefined): Row {
  const words = rowOf(line, ' ');
  if (next === undefined || rowOf(next, ' ').cells.length >= words.cells.length) return words;
  const text = line.text.replace(/^\s*#/, '').trim();
  const wide = { ...words, cells: text.split(/\s{2,}/) };
  return columnsOf(wide)?.offsets.length ? wide : { ...words, cells: text.split(/\s+/) };
}
