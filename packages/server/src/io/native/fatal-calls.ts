// A seccomp filter may kill a process for a system call instead of failing the call. A child process inherits the
// filter, so each call is tried in a child first.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { CACHESTAT, koffiPath } from './libc.ts';

export const NATIVE_CALLS = ['sendfile', 'cachestat', 'mincore', 'accept4', 'setsockopt'] as const;
export type NativeCall = (typeof NATIVE_CALLS)[number];

/** The child's timeout. It hangs if the filter kills only the calling thread instead of the process. */
const TIMEOUT_MS = 15_000;
const PR_SET_DUMPABLE = 4;

/** Prints the name of each call, then makes it with arguments that the kernel rejects. It leaves no core dump. */
const CHILD_PROGRAM = `
const [koffi, ...names] = process.argv.slice(1);
const libc = require(koffi).load(null);
const call = (name, ...values) => libc.func('long ' + name + '(long, long, long, long, long)')(...values);
call('prctl', ${PR_SET_DUMPABLE}, 0, 0, 0, 0);
for (const name of names) {
  require('node:fs').writeSync(1, ' ' + name);
  if (name === 'cachestat') call('syscall', ${CACHESTAT}, -1, 0, 0, 0);
  else call(name, -1, 0, 0, 0, 0);
}`;

let probed: Promise<NativeCall[]> | undefined;

/** The calls for which this process would be killed. Starts no child without a filter. Rejects when the result is unknown. */
export function fatalCalls(): Promise<readonly NativeCall[]> {
  probed ??= mayHaveFilter() ? fatalAmong(NATIVE_CALLS) : Promise.resolve([]);
  return probed;
}

/** Like `fatalCalls`, for the call that only a node with several directories makes. */
export async function isFlockFatal(): Promise<boolean> {
  return mayHaveFilter() && (await firstFatal(['flock'])) !== undefined;
}

function mayHaveFilter(): boolean {
  try {
    return !/^Seccomp:\s+0$/m.test(readFileSync('/proc/self/status', 'latin1'));
  } catch {
    return true;
  }
}

async function fatalAmong(calls: readonly NativeCall[]): Promise<NativeCall[]> {
  const fatal = calls.length === 0 ? undefined : await firstFatal(calls);
  return fatal === undefined ? [] : [fatal, ...(await fatalAmong(calls.slice(calls.indexOf(fatal) + 1)))];
}

function firstFatal<Call extends string>(calls: readonly Call[]): Promise<Call | undefined> {
  // NODE_OPTIONS could load agents or open the inspector's port. Without ELECTRON_RUN_AS_NODE, Electron would start its
  // application.
  const env = { ...process.env, NODE_OPTIONS: '', ELECTRON_RUN_AS_NODE: '1' };
  const options = { env, timeout: TIMEOUT_MS, killSignal: 'SIGKILL' } as const;
  return new Promise((resolve, reject) => {
    execFile(process.execPath, ['-e', CHILD_PROGRAM, koffiPath(), ...calls], options, (error, printed) => {
      const last = calls.findLast((call) => printed.includes(call));
      if (error === null) resolve(undefined);
      else if (error.signal === 'SIGSYS' && last !== undefined) resolve(last);
      else reject(new Error(`the child process that probes the seccomp filter failed (${error.signal ?? error.code})`));
    });
  });
}
