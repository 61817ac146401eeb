import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellWord } from '@moldau/operations/terminal';
import { printNotice } from '../terminal/print.ts';
import { type ClusterNode, changePid, findCluster } from './cluster-file.ts';
import { formatWarning, type NodeOutput } from './node-output.ts';
import { isRunning } from './node-process.ts';
import type { NodeRestarter } from './node-restarter.ts';

const SUPERVISOR_FILE = 'up.pid';
const TICK_MS = 250;

/**
 * Supervises a running cluster: prints the nodes' warnings and keeps their pids in `cluster.json` current. Resolves to
 * 'stop' when `signal` aborts, and the caller must then stop the nodes. Resolves to 'leave' when `moldau down` or
 * another `moldau up` has taken over. With a `restarter`, crashed nodes are restarted.
 */
export async function superviseCluster(
  directory: string,
  outputs: ReadonlyMap<number, NodeOutput>,
  signal: AbortSignal,
  restarter?: NodeRestarter,
): Promise<'stop' | 'leave'> {
  const known = new Map<number, boolean>();
  while (!signal.aborted) {
    if (!isSupervisor(directory)) return 'leave';
    const cluster = findCluster(directory);
    for (const node of cluster?.nodes ?? []) {
      showWarnings(node, outputs.get(node.id));
      const willRestart = restarter !== undefined && node.dismissed === undefined;
      // Restart only on the second tick without the process. By then `cluster.json` shows a deliberate stop.
      const wasGone = known.get(node.id) === false;
      trackProcess(directory, node, known, willRestart);
      if (willRestart && wasGone && !known.get(node.id) && isSupervisor(directory)) restarter.restart(cluster!, node);
    }
    await tick(signal);
  }
  return isSupervisor(directory) ? 'stop' : 'leave';
}

/** Makes this process the cluster's supervisor, replacing any earlier `moldau up`. */
export function becomeSupervisor(directory: string): void {
  writeFileSync(join(directory, SUPERVISOR_FILE), String(process.pid));
}

/** Makes a running `moldau up` exit without stopping the nodes. */
export function releaseSupervisor(directory: string): void {
  writeFileSync(join(directory, SUPERVISOR_FILE), '');
}

function isSupervisor(directory: string): boolean {
  const file = join(directory, SUPERVISOR_FILE);
  return existsSync(file) && readFileSync(file, 'utf8') === String(process.pid);
}

/**
 * Prints a node's new warnings. Those in `shown` are skipped, because nodes with the same settings log the same ones.
 */
export function showWarnings({ id }: ClusterNode, output: NodeOutput | undefined, shown?: Set<string>): void {
  for (const line of output?.take() ?? []) {
    const text = formatWarning(line);
    if (text === undefined || shown?.has(text)) continue;
    shown?.add(text);
    printNotice(`node ${id} ${text}`);
  }
}

function trackProcess(directory: string, node: ClusterNode, known: Map<number, boolean>, willRestart: boolean): void {
  const running = isRunning(node);
  const before = known.get(node.id) ?? true;
  known.set(node.id, running);
  if (running && !before) printNotice(`node ${node.id} is running again, pid ${node.pid}`);
  const remedy = willRestart
    ? 'restarting it'
    : `restart it with moldau node start ${node.id} --dir ${shellWord(directory)}`;
  if (!running && before) printNotice(`node ${node.id} has stopped; ${remedy}`);
  if (running || node.pid === null) return;
  try {
    changePid(directory, node.id, null, node.pid);
  } catch {
    // The disk is full. The next tick tries again.
  }
}

function tick(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      clearTimeout(timer);
      signal.removeEventListener('abort', done);
      resolve();
    };
    const timer = setTimeout(done, TICK_MS);
    signal.addEventListener('abort', done);
  });
}
