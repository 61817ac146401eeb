import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellWord } from '@moldau/operations/terminal';
import { printNotice } from '../terminal/print.ts';
import { type ClusterNode, changePid, findCluster } from './cluster-file.ts';
import { type NodeOutput, worthShowing } from './node-output.ts';
import { isRunning } from './node-process.ts';
import type { NodeReviver } from './node-reviver.ts';

const ATTENDANT = 'up.pid';
const TICK_MS = 250;

/**
 * Stays with a running cluster: shows what its nodes warn of, and keeps their pids current. Resolves when `signal`
 * aborts ('stop': the nodes are ours to stop) or when `moldau down` or another `moldau up` took over ('leave').
 * With a `reviver`, nodes that end by themselves are started again.
 */
export async function attendCluster(
  directory: string,
  outputs: ReadonlyMap<number, NodeOutput>,
  signal: AbortSignal,
  reviver?: NodeReviver,
): Promise<'stop' | 'leave'> {
  const known = new Map<number, boolean>();
  while (!signal.aborted) {
    if (!isAttendant(directory)) return 'leave';
    const cluster = findCluster(directory);
    for (const node of cluster?.nodes ?? []) {
      showWarnings(node, outputs.get(node.id));
      const comesBack = reviver !== undefined && node.dismissed === undefined;
      const wasGone = known.get(node.id) === false; // for a whole tick: so the file says by now whether it was dismissed
      notice(directory, node, known, comesBack);
      if (comesBack && wasGone && !known.get(node.id) && isAttendant(directory)) reviver.revive(cluster!, node);
    }
    await tick(signal);
  }
  return isAttendant(directory) ? 'stop' : 'leave';
}

/** From now on this process answers for the cluster, and a former `moldau up` no longer does. */
export function becomeAttendant(directory: string): void {
  writeFileSync(join(directory, ATTENDANT), String(process.pid));
}

/** Lets a `moldau up` that still stands there end. */
export function dismissAttendant(directory: string): void {
  writeFileSync(join(directory, ATTENDANT), '');
}

function isAttendant(directory: string): boolean {
  const file = join(directory, ATTENDANT);
  return existsSync(file) && readFileSync(file, 'utf8') === String(process.pid);
}

/** Texts in `shown` are not said again: all nodes read the same settings and complain of the same. */
export function showWarnings({ id }: ClusterNode, output: NodeOutput | undefined, shown?: Set<string>): void {
  for (const line of output?.take() ?? []) {
    const text = worthShowing(line);
    if (text === undefined || shown?.has(text)) continue;
    shown?.add(text);
    printNotice(`node ${id} ${text}`);
  }
}

function notice(directory: string, node: ClusterNode, known: Map<number, boolean>, comesBack: boolean): void {
  const running = isRunning(node);
  const before = known.get(node.id) ?? true;
  known.set(node.id, running);
  if (running && !before) printNotice(`node ${node.id} runs again, pid ${node.pid}`);
  const remedy = comesBack
    ? 'it is started again'
    : `moldau node start ${node.id} --dir ${shellWord(directory)} starts it again`;
  if (!running && before) printNotice(`node ${node.id} has stopped; ${remedy}`);
  if (running || node.pid === null) return;
  try {
    changePid(directory, node.id, null, node.pid);
  } catch {
    // The disk is full: the next tick tries again.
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
