import { type ChildProcess, spawn } from 'node:child_process';
import { delimiter, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';

export interface StartedCluster {
  readonly bootstrap: string;
  stop(): Promise<unknown>;
}

interface StartOptions {
  readonly directory?: string;
  /** The binary of Node that runs the command and the nodes. */
  readonly node?: string;
}

/** Runs the project's `moldau up`. The data directory may already exist. */
export async function startUp(
  project: string,
  { directory = join(project, 'data'), node = process.execPath }: StartOptions = {},
): Promise<StartedCluster> {
  const words = ['up', '--port', '0', '--dir', directory, '--set', 'group.initial.rebalance.delay.ms=0'];
  const up: ChildProcess = spawn('node_modules/.bin/moldau', words, {
    cwd: project,
    env: { ...process.env, PATH: `${dirname(node)}${delimiter}${process.env.PATH}` },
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
