import { printLine } from '../../terminal/print.ts';

/** Prints a line such as `1000000 records in 4.2 s: 238095 records/s, 23.8 MB/s`. */
export function printRate(records: number, bytes: number, elapsedMs: number): void {
  const seconds = elapsedMs / 1000;
  const rate = `${Math.round(records / seconds)} records/s, ${(bytes / 1e6 / seconds).toFixed(1)} MB/s`;
  printLine(`${records} records in ${seconds.toFixed(1)} s: ${rate}`);
}
