import { closeSync, ftruncateSync, globSync, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import { freemem, tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProgram } from '../kit/run-program.ts';

/**
 * A virtual machine may give free memory back to its host. Whoever writes to it first then pays several times the price of the
 * write, which presses all ratios towards 1. Reading a sparse file and deleting it leaves memory that the machine has.
 */
export function touchMemory(bytes: number): void {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-bench-'));
  const file = openSync(join(directory, 'sparse'), 'w+');
  ftruncateSync(file, Math.floor(Math.min(bytes, freemem() / 2)));
  const chunk = Buffer.allocUnsafe(256 * 1024);
  while (readSync(file, chunk) > 0);
  closeSync(file);
  rmSync(directory, { recursive: true });
}

/** Writes the segments of a topic to the disk and drops them from the page cache. That takes no privilege. */
export async function evict(directories: readonly string[], topic: string): Promise<void> {
  const segments = globSync(directories.map((directory) => join(directory, `${topic}-*`, '*.log')));
  await runProgram('sync', segments, { timeoutMs: 300_000 });
  for (const segment of segments) await runProgram('dd', [`if=${segment}`, 'iflag=nocache', 'count=0']);
}
