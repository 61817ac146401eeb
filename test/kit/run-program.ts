import { type SpawnOptions, spawn } from 'node:child_process';

interface RunOptions extends Pick<SpawnOptions, 'cwd' | 'uid' | 'gid'> {
  readonly input?: Buffer | undefined;
  readonly timeoutMs?: number;
  readonly env?: NodeJS.ProcessEnv;
}

/** Resolves to the standard output. If the program fails or times out, the error has the end of its standard error. */
export function runProgram(
  program: string,
  options: readonly string[],
  { input, timeoutMs = 60_000, env, ...rest }: RunOptions = {},
): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, options, {
      ...rest,
      timeout: timeoutMs,
      killSignal: 'SIGKILL',
      stdio: 'pipe',
      env: { ...process.env, ...env },
    });
    const output: Buffer[] = [];
    let stderr = '';
    child.stdout.on('data', (chunk: Buffer) => output.push(chunk));
    child.stderr.on('data', (chunk: Buffer) => {
      stderr = `${stderr}${chunk}`.slice(-2000);
    });
    child.stdin.on('error', () => {}); // the program exited early, and its exit code is reported
    child.stdin.end(input);
    child.on('error', reject);
    child.on('close', (code, signal) => {
      if (code === 0) return resolve(Buffer.concat(output));
      const end = signal === null ? `exit ${code}` : `ended by ${signal} after ${timeoutMs} ms`;
      reject(new Error(`${program} ${options.slice(0, 6).join(' ')}: ${end}: ${stderr.trim()}`));
    });
  });
}
