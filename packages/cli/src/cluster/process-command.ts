import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { ClusterNode } from './cluster-file.ts';

/** Returns a process's command line, with spaces between the arguments. Throws if the process does not exist. */
type CommandReader = (pid: number) => string;

/** Linux's PF_KTHREAD. A process with this flag never gets a command line. */
const KERNEL_THREAD = 0x200000;
const TRANSITION_WAIT_MS = 2000;

/**
 * The command line is also empty while the kernel loads the program, and while a process exits but still holds its
 * ports and locks. The reader waits until either has finished.
 */
export const commandInProc: CommandReader = (pid) => {
  for (
    const end = performance.now() + TRANSITION_WAIT_MS;
    ;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1)
  ) {
    const command = readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ').trimEnd();
    if (command !== '' || runsNoProgram(pid) || performance.now() > end) return command;
  }
};

/** Whether the process is a kernel thread, or a zombie whose last thread has exited. */
function runsNoProgram(pid: number): boolean {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  // The fields follow the program's name, which may itself contain spaces and parentheses.
  const { 0: state, 6: flags, 17: threads } = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(flags) & KERNEL_THREAD) !== 0 || (state === 'Z' && threads === '1');
}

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
