import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

/** `moldau up` of a project, in a directory that may have been used before. */
export async function startUp(project: string): Promise<{ readonly bootstrap: string; stop(): Promise<unknown> }> {
  const up: ChildProcess = spawn('node_modules/.bin/moldau', ['up', '--port', '0', '--dir', join(project, 'data')], {
    cwd: project,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const gone = new Promise((resolve) => up.once('exit', resolve));
  let bootstrap = '';
  for await (const line of createInterface({ input: up.stdout! })) {
    bootstrap ||= /^1 .*?(127\.0\.0\.1:\d+)/.exec(line)?.[1] ?? '';
    if (line.startsWith('ready in')) break;
  }
  const stop = () => {
    up.kill('SIGTERM');
    return gone;
  };
  return { bootstrap, stop };
}
