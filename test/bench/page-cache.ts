import {
  closeSync,
  fdatasyncSync,
  ftruncateSync,
  globSync,
  mkdtempSync,
  openSync,
  readSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { freemem, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { runProgram } from '../kit/run-program.ts';

/** Linux reports free memory to the host every two seconds. */
const STEADY_MS = 2500;
const STALL_MS = 25;
const SETTLE_MS_MAX = 20_000;

/**
 * While a virtual machine returns free memory to its host, its disk can stall for hundreds of milliseconds. That would
 * dominate the tail latency of a system that flushes. So a latency run waits until flushes are steady, within a limit.
 */
export async function untilDiskSettles(): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-bench-'));
  const file = openSync(join(directory, 'probe'), 'w');
  const begin = performance.now();
  for (let stalledAt = begin, now = begin; now - stalledAt < STEADY_MS && now - begin < SETTLE_MS_MAX;) {
    await sleep(5);
    const start = performance.now();
    writeSync(file, 'probe', 0);
    fdatasyncSync(file);
    now = performance.now();
    if (now - start > STALL_MS) stalledAt = now;
  }
  closeSync(file);
  rmSync(directory, { recursive: true });
}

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
