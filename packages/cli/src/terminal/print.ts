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

/** One line of a command's result. Users' text in it cannot start another line or control the terminal. */
export function printLine(text: string): void {
  process.stdout.write(`${printable(text)}\n`);
}

/** Like `printLine`, on stderr, for errors, warnings and progress. */
export function printNotice(text: string): void {
  process.stderr.write(`${printable(text)}\n`);
}
