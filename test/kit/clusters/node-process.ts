import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { onTestFinished } from 'vitest';

export interface NodeProcess {
  readonly child: ChildProcess;
  /** Resolves to the exit code and the signal. */
  readonly ended: Promise<unknown[]>;
  /** Everything that the node has printed so far. */
  output: string;
  /** Starts a clean shutdown, and resolves like `ended`. */
  stop(): Promise<unknown[]>;
}

/** Starts the server program of any version. The process is killed when the test finishes. */
export function startNode(program: string, settings: Readonly<Record<string, unknown>>): NodeProcess {
  const options = Object.entries(settings).flatMap((setting) => ['--set', setting.join('=')]);
  const child = spawn(process.execPath, [program, ...options]);
  const ended = once(child, 'close');
  const stop = () => {
    child.kill();
    return ended;
  };
  const node: NodeProcess = { child, ended, output: '', stop };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (node.output += text));
  onTestFinished(async () => void (child.kill('SIGKILL') && (await ended)));
  return node;
}
