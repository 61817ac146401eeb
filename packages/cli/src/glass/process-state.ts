import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import type { ClusterNode } from '../cluster/cluster-file.ts';
import { isRunning } from '../cluster/node-process.ts';

/** Reads the state from the operating system, so that `moldau node pause` and `kill -STOP` are detected too. */
export function processState(node: ClusterNode): 'running' | 'paused' | 'stopped' {
  if (!isRunning(node)) return 'stopped';
  try {
    const state = existsSync('/proc/self')
      ? readFileSync(`/proc/${node.pid}/stat`, 'latin1').split(') ').at(-1)!
      : execFileSync('ps', ['-o', 'state=', '-p', String(node.pid)], { encoding: 'latin1' }).trim();
    return state.startsWith('T') ? 'paused' : 'running';
  } catch {
    return 'stopped';
  }
}
