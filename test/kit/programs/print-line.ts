import { writeSync } from 'node:fs';

const STDOUT = 1;

/**
 * Blocks until the parent can read the line, so that SIGKILL cannot lose it. `process.stdout` would queue it in memory
 * while the pipe is full. A program that calls this must not use `process.stdout`, which makes the pipe non-blocking.
 */
export function printLine(line: string): void {
  writeSync(STDOUT, `${line}\n`);
}
