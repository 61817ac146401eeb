import { CsvError, type Info, parse } from 'csv-parse/sync';

/** The cell separators, in the order in which they are tried. A space stands for any run of white space. */
export const SEPARATORS = ['\t', ';', ',', '|', ':', ' '] as const;

export type Separator = (typeof SEPARATORS)[number];

export interface Line {
  /** The line number, starting at 1. */
  readonly number: number;
  readonly text: string;
}

/** A record of a table, with the line on which it begins. */
export interface Row extends Line {
  readonly cells: readonly string[];
  readonly separator: Separator;
}

/** Splits consecutive lines into records. A quoted cell may span lines. Throws what `fail` returns for an unclosed quote. */
export function rowsOf(lines: readonly Line[], separator: Separator, fail: (cause: string) => Error): Row[] {
  if (separator === ' ') return lines.map((line) => rowOf(line, separator));
  const rows: Row[] = [];
  let next = 0;
  const add = (cells: string[], { lines: end }: Info) => {
    rows.push({ ...lines[next]!, cells, separator });
    next = end;
    return null;
  };
  try {
    parse(lines.map(({ text }) => text).join('\n'), { ...csvOptions(separator), on_record: add });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw fail(`line ${lines[next]!.number} has a quote that is not closed`);
  }
  return rows;
}

/** Splits one line, to test whether the separator fits. A line with an unclosed quote is a single cell. */
export function rowOf(line: Line, separator: Separator): Row {
  const row = (cells: readonly string[]) => ({ ...line, cells, separator });
  if (separator === ' ') return row(line.text.trim().split(/\s+/).map(unquoted));
  if (!line.text.includes(separator)) return row([line.text]);
  try {
    return row(parse(line.text, csvOptions(separator))[0]!);
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    return row([line.text]);
  }
}

/** The number of cells without the empty ones that a spreadsheet leaves at the end. */
export function widthOf({ cells }: Row): number {
  return cells.findLastIndex((cell) => cell !== '') + 1;
}

function csvOptions(delimiter: Separator) {
  return {
    delimiter,
    record_delimiter: '\n',
    relax_column_count: true,
    relax_quotes: true,
    // White space within quotes is part of a group id.
    cast: (cell: string, { quoting }: { readonly quoting: boolean }) => (quoting ? cell : unquoted(cell.trim())),
  };
}

/** Removes quotes that the CSV parser leaves: single quotes, and quotes after white space. People type both. */
function unquoted(cell: string): string {
  return cell.replace(/^(["'])(.*)\1$/, '$2');
}
