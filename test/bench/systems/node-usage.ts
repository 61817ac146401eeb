import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { mean } from '../statistics.ts';
import type { System } from './system.ts';

export interface NodeUsage {
  /** Of all threads since the process began. */
  readonly cpuSeconds: number;
  readonly residentBytes: number;
}

const ticksPerSecond = Number(execFileSync('getconf', ['CLK_TCK']).toString());

/** Of one node, as the mean of all. */
export function usageOf({ pids }: System): NodeUsage {
  const nodes = pids.map(nodeUsage);
  return {
    cpuSeconds: mean(nodes.map(({ cpuSeconds }) => cpuSeconds)),
    residentBytes: mean(nodes.map(({ residentBytes }) => residentBytes)),
  };
}

/** Of all nodes. Each holds nearly the same pages of its runtime's files, and the machine has them once. */
export function bytesWithSharedOnce({ pids }: System): number {
  const statuses = pids.map((pid) => readFileSync(`/proc/${pid}/status`, 'utf8'));
  const own = statuses.map((status) => bytesIn(status, 'VmRSS') - bytesIn(status, 'RssFile'));
  return own.reduce((sum, bytes) => sum + bytes) + Math.max(...statuses.map((status) => bytesIn(status, 'RssFile')));
}

/** What all nodes have had the disk read for them. */
export function bytesFromDisk({ pids }: System): number {
  const read = (pid: number) => Number(/^read_bytes: (\d+)$/m.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))![1]);
  return pids.reduce((sum, pid) => sum + read(pid), 0);
}

/** What a process has used, as Linux counts it. */
export function nodeUsage(pid: number): NodeUsage {
  // Behind the name of the program, which may hold anything; from there user time is the 12th field.
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  return {
    cpuSeconds: (Number(fields[11]) + Number(fields[12])) / ticksPerSecond,
    residentBytes: bytesIn(readFileSync(`/proc/${pid}/status`, 'utf8'), 'VmRSS'),
  };
}

function bytesIn(status: string, field: string): number {
  return Number(new RegExp(`^${field}:\\s+(\\d+) kB$`, 'm').exec(status)![1]) * 1024;
}
