import { printable } from '@moldau/operations/terminal';
import { formatTable } from './format-table.ts';

/** For programs: one object, one line. */
export function printJson(value: unknown): void {
  process.stdout.write(`${JSON.stringify(value)}\n`);
}

/** For people; the first row is the heading. */
export function printTable(rows: Parameters<typeof formatTable>[0]): void {
  process.stdout.write(formatTable(rows));
}

/** One line of a command's result. Users' text in it cannot start another line or control the terminal. */
export function printLine(text: string): void {
  process.stdout.write(`${printable(text)}\n`);
}

/** The same on stderr, for errors, warnings and progress. */
export function printNotice(text: string): void {
  process.stderr.write(`${printable(text)}\n`);
}
