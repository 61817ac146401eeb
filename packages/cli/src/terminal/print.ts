import { printable } from '@moldau/operations/terminal';
import { formatTable } from './format-table.ts';

/** Prints one JSON value on one line. */
export function printJson(value: unknown): void {
  process.stdout.write(`${JSON.stringify(value)}\n`);
}

/** Prints a table whose first row is the heading. */
export function printTable(rows: Parameters<typeof formatTable>[0]): void {
  process.stdout.write(formatTable(rows));
}

/** Prints a line to stdout. Control characters are escaped, so that no text can add lines or control the terminal. */
export function printLine(text: string): void {
  process.stdout.write(`${printable(text)}\n`);
}

/** Like `printLine`, on stderr, for errors, warnings and progress. */
export function printNotice(text: string): void {
  process.stderr.write(`${printable(text)}\n`);
}
