import type { Calibration } from './calibration.ts';

/** Formats a Markdown table that is also readable in a terminal. The first `textColumns` columns are left-aligned. */
export function table(columns: readonly string[], rows: readonly (readonly string[])[], textColumns = 0): string {
  const widths = columns.map((name, column) => Math.max(2, name.length, ...rows.map((row) => row[column]!.length)));
  const padded = (cell: string, i: number) => (i < textColumns ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!));
  const rule = widths.map((width, i) => '-'.repeat(width - 1) + (i < textColumns ? '-' : ':'));
  return [columns, rule, ...rows].map((cells) => `| ${cells.map(padded).join(' | ')} |\n`).join('');
}

export function calibrationLine(calibration: Calibration): string {
  const { loopbackGBps, copyGBps, writeGBps, fdatasyncP50Ms, fdatasyncP99Ms, stealPercent, load } = calibration;
  const disk = `write ${writeGBps.toFixed(1)} GB/s, fdatasync p50 ${fdatasyncP50Ms.toFixed(2)} p99 ${fdatasyncP99Ms.toFixed(2)} ms`;
  const memory = `loopback ${loopbackGBps.toFixed(1)} GB/s, copy ${copyGBps.toFixed(1)} GB/s`;
  const [free, touched] = [calibration.appendFreeSecondsPerGB, calibration.appendTouchedSecondsPerGB];
  const append = `append ${free.toFixed(2)} CPU-s/GB in free memory and ${touched.toFixed(2)} in touched`;
  return `${memory}, ${disk}, ${append}, steal ${stealPercent.toFixed(1)} %, load before ${load.toFixed(1)}`;
}
