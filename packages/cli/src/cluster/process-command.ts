import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { ClusterNode } from './cluster-file.ts';

/** Returns a process's command line, with spaces between the arguments. Throws if the process does not exist. */
type CommandReader = (pid: number) => string;

export const commandInProc: CommandReader = (pid) =>
  readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ').trimEnd();

/** For systems without `/proc`, such as macOS. */
export const commandByPs: CommandReader = (pid) =>
  execFileSync('ps', ['-ww', '-o', 'command=', '-p', String(pid)], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  }).trimEnd();

/** Whether the stored pid belongs to this node's process. After a reboot, another program may have that pid. */
export function isProcessOf({ pid, dir }: Pick<ClusterNode, 'pid' | 'dir'>, commandOf: CommandReader): boolean {
  if (pid === null) return false;
  try {
    process.kill(pid, 0);
    return `${commandOf(pid)} `.includes(`log.dirs=${dir} `);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
