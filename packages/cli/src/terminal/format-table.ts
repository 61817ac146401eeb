import { printable } from '@moldau/operations/terminal';

/** Formats aligned columns, two spaces apart. The first row is the heading. */
export function formatTable(rows: readonly (readonly (string | number)[])[]): string {
  const cells = rows.map((row) => row.map(formatCell));
  const widths: number[] = [];
  for (const row of cells)
    for (const [column, cell] of row.entries()) widths[column] = Math.max(widths[column] ?? 0, cell.length);
  const lineOf = (row: readonly string[]) => row.map((cell, column) => cell.padEnd(widths[column]!)).join('  ');
  return cells.map((row) => `${lineOf(row).trimEnd()}\n`).join('');
}

/** Escapes unprintable characters, and a space at either end, which would look like padding. */
export function formatCell(cell: string | number): string {
  return printable(String(cell)).replace(/^ | $/g, '\\x20');
}
