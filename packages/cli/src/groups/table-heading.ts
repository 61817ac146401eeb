import { Column, lettersOf } from './offset-rows.ts';
import { type Line, type Row, rowOf, SEPARATORS } from './table-cells.ts';

/** The row that names the columns of an offsets table, and their positions. */
export interface Heading extends Row {
  /** The index of the group column, or -1 if there is none. */
  readonly group: number;
  readonly topic: number;
  readonly partition: number;
  /** The indexes of the offset column: none if it is missing, and several if its name is repeated. */
  readonly offsets: readonly number[];
  /** The index of another offset column, which is ignored but may be the one that was meant. */
  readonly unusedOffset: number | undefined;
}

/** Parses a line as a header row, or returns undefined if it is not one. `next` is the line below it. */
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
  // Two numbers after these cells mean a data row whose group and topic are literally named `topic` and `partition`.
  if (row.cells.slice(Math.max(topic, partition) + 1).filter((cell) => /^\d+$/.test(cell)).length === 2)
    return undefined;
  const [planned, current, plain] = [
    positions(Column.newOffset),
    positions(Column.currentOffset),
    positions(Column.offset),
  ];
  if (planned.length > 0) return { ...row, group, topic, partition, offsets: planned, unusedOffset: undefined };
  // For compatibility with earlier releases, `CURRENT-OFFSET` wins over `offset`, which wins over variants such as
  // `current_offset` or `committed offset`.
  const prefersCurrent = plain.length === 0 || current.some((at) => /^current-offset$/i.test(row.cells[at]!));
  const [offsets, unused] = prefersCurrent ? [current, plain] : [plain, current];
  return { ...row, group, topic, partition, offsets, unusedOffset: unused[0] };
}

/**
 * Splits a space-aligned header row into column names. If it has more words than the next line, a leading `#` is
 * dropped, and it is split at wider gaps, so that `Current Offset` stays one name.
 */
function alignedNames(line: Line, next: Line | undefined): Row {
  const words = rowOf(line, ' ');
  if (next === undefined || rowOf(next, ' ').cells.length >= words.cells.length) return words;
  const text = line.text.replace(/^\s*#/, '').trim();
  const wide = { ...words, cells: text.split(/\s{2,}/) };
  return columnsOf(wide)?.offsets.length ? wide : { ...words, cells: text.split(/\s+/) };
}
