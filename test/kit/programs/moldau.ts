import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { canRunInProcess, runInProcess } from './in-process.ts';

const launcher = fileURLToPath(new URL('../../../packages/cli/bin/moldau', import.meta.url));

export interface Result {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a command to its end: in this process where that changes nothing, because a new one costs half a CPU second. */
export function moldau(words: readonly string[], input: string | Buffer = '', bootstrap = ''): Promise<Result> {
  return (canRunInProcess(words) ? runInProcess : runAsProcess)(words, input, bootstrap);
}

/** Runs a command as a user's shell would. */
export async function runAsProcess(
  words: readonly string[],
  input: string | Buffer = '',
  bootstrap = '',
): Promise<Result> {
  const child = start(words, bootstrap);
  const stdout: Buffer[] = [];
  const stderr: Buffer[] = [];
  child.stdout?.on('data', (chunk: Buffer) => stdout.push(chunk));
  child.stderr?.on('data', (chunk: Buffer) => stderr.push(chunk));
  child.stdin?.on('error', () => {}); // the command may exit before it reads its input
  child.stdin?.end(input);
  const [code] = (await once(child, 'close')) as [number | null];
  return { code, stdout: Buffer.concat(stdout).toString(), stderr: Buffer.concat(stderr).toString() };
}

export function start(words: readonly string[], bootstrap = ''): ChildProcess {
  // A node warns that the variables of the test run are not settings.
  const { MOLDAU_FRESH_SEED: _seed, ...inherited } = process.env;
  const env = { ...inherited, ...(bootstrap !== '' && { MOLDAU_BOOTSTRAP: bootstrap }) };
  return spawn(launcher, words, { env, stdio: 'pipe' });
}
