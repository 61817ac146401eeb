import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { mean } from '../statistics.ts';
import type { System } from './system.ts';

export interface NodeUsage {
  /** The CPU time of all threads since the process started. */
  readonly cpuSeconds: number;
  readonly residentBytes: number;
}

const ticksPerSecond = Number(execFileSync('getconf', ['CLK_TCK']).toString());

/** The average usage per node. */
export function usageOf({ pids }: System): NodeUsage {
  const nodes = pids.map(nodeUsage);
  return {
    cpuSeconds: mean(nodes.map(({ cpuSeconds }) => cpuSeconds)),
    residentBytes: mean(nodes.map(({ residentBytes }) => residentBytes)),
  };
}

/** The total resident memory of all nodes, with the file pages of the runtime, which they share, counted once. */
export function bytesWithSharedOnce({ pids }: System): number {
  const statuses = pids.map((pid) => readFileSync(`/proc/${pid}/status`, 'utf8'));
  const own = statuses.map((status) => bytesIn(status, 'VmRSS') - bytesIn(status, 'RssFile'));
  return own.reduce((sum, bytes) => sum + bytes) + Math.max(...statuses.map((status) => bytesIn(status, 'RssFile')));
}

/** The highest resident memory of any node since the previous call, or since its start. */
export function takePeakBytes({ pids }: Pick<System, 'pids'>): number {
  const peaks = pids.map(peakBytes);
  for (const pid of pids) writeFileSync(`/proc/${pid}/clear_refs`, '5'); // resets the peak, and nothing else
  return Math.max(...peaks);
}

/** The bytes that all nodes have read from disk. */
export function bytesFromDisk({ pids }: System): number {
  return ioCounter(pids, 'read_bytes');
}

/** The bytes that the read calls of all nodes have returned, from files and sockets. */
export function bytesRead({ pids }: System): number {
  return ioCounter(pids, 'rchar');
}

/** The CPU time that the JIT compiler threads of a JVM have used, averaged over the nodes. It is 0 for Moldau. */
export function compilerSeconds({ pids }: System): number {
  const ofThread = (path: string) => {
    try {
      const stat = readFileSync(`${path}/stat`, 'utf8');
      return /\(C[12] Compiler/.test(stat) ? cpuSecondsIn(stat) : 0;
    } catch {
      return 0; // the thread has ended
    }
  };
  const ofNode = (pid: number) =>
    readdirSync(`/proc/${pid}/task`).reduce((sum, thread) => sum + ofThread(`/proc/${pid}/task/${thread}`), 0);
  return mean(pids.map(ofNode));
}

/** Reads a process's usage from /proc. */
export function nodeUsage(pid: number): NodeUsage {
  return {
    cpuSeconds: cpuSecondsIn(readFileSync(`/proc/${pid}/stat`, 'utf8')),
    residentBytes: bytesIn(readFileSync(`/proc/${pid}/status`, 'utf8'), 'VmRSS'),
  };
}

/** The highest resident memory of a process. */
export function peakBytes(pid: number): number {
  return bytesIn(readFileSync(`/proc/${pid}/status`, 'utf8'), 'VmHWM');
}

/** The resident memory of a process without its mapped files. */
export function anonymousBytes(pid: number): number {
  return bytesIn(readFileSync(`/proc/${pid}/status`, 'utf8'), 'RssAnon');
}

function ioCounter(pids: readonly number[], name: string): number {
  const line = new RegExp(`^${name}: (\\d+)$`, 'm');
  return pids.reduce((sum, pid) => sum + Number(line.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))![1]), 0);
}

function cpuSecondsIn(stat: string): number {
  // Skips the program name, which may contain any character. User time is then the 12th field.
  const fields = stat.replace(/^.*\) /s, '').split(' ');
  return (Number(fields[11]) + Number(fields[12])) / ticksPerSecond;
}

function bytesIn(status: string, field: string): number {
  return Number(new RegExp(`^${field}:\\s+(\\d+) kB$`, 'm').exec(status)![1]) * 1024;
}
