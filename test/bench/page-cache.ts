import { closeSync, ftruncateSync, globSync, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import { freemem, tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProgram } from '../kit/run-program.ts';

/**
 * A virtual machine may return free memory to its host. The first write to that memory then costs several times as
 * much, which pushes all ratios toward 1. Reading and deleting a sparse file makes the host back the memory again.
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

/** The segment files of a topic. Those of one partition are in the order of their offsets. */
export function segmentsOf(directories: readonly string[], topic: string): string[] {
  return globSync(directories.map((directory) => join(directory, `${topic}-*`, '*.log'))).sort();
}

/** Flushes a topic's segments and evicts them from the page cache. It needs no privileges. */
export async function evict(directories: readonly string[], topic: string): Promise<void> {
  const segments = segmentsOf(directories, topic);
  await runProgram('sync', segments, { timeoutMs: 300_000 });
  for (const segment of segments) await runProgram('dd', [`if=${segment}`, 'iflag=nocache', 'count=0']);
}
