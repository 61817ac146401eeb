// `moldau server` without a wrapper script, as the npm package starts it.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commandByPs } from '../../../packages/cli/src/cluster/process-command.ts';
import { v8Flags } from '../../../packages/cli/src/cluster/v8-flags.ts';
import type { LaunchOptions, NodeProcess } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';

const program = join(import.meta.dirname, '../../../packages/cli/src/bin.ts');

function serve(node: NodeProcess, options: LaunchOptions = {}): NodeProcess {
  return node.launch({ program, file: 'server', args: [node.file], ...options });
}

test('the process that was started gets the V8 flags, and keeps its output, its signals and its exit code', async () => {
  await using cluster = new ProcessCluster();
  const node = await cluster.add(1, { 'shutdown.on.sighup': false });
  await serve(node).ready();
  expect(commandByPs(node.pid!)).toBe([process.execPath, ...v8Flags(), program, 'server', node.file].join(' '));
  node.signal('SIGHUP');
  expect(await node.end('SIGTERM')).toEqual([0, null]);
  expect(node.output).toContain('"signal":"SIGTERM"');
  expect(node.output).not.toContain('ExperimentalWarning');
});

test('a rejected setting still ends the process with exit code 2', async () => {
  await using cluster = new ProcessCluster();
  const node = await cluster.add(1, { 'log.durability': 'sometimes' });
  expect(await serve(node).exited()).toEqual([2, null]);
  expect(node.output).toContain('log.durability');
});

test.each<[string, LaunchOptions]>([
  ['flags of its own', { nodeFlags: ['--max-old-space-size=512'] }],
  ['a young generation in NODE_OPTIONS', { env: { NODE_OPTIONS: '--max-semi-space-size=32' } }],
  ['an IPC channel', { ipc: true }],
  ['an inherited file', { prefix: ['sh', '-c', 'exec "$@" 9<"$0"', import.meta.filename] }],
])('a process with %s is not replaced', async (_, options) => {
  await using cluster = new ProcessCluster();
  const node = await cluster.add(1);
  await serve(node, options).logged('"listening"');
  expect(commandByPs(node.pid!)).not.toContain('--max-semi-space-size=4');
  expect(node.output.includes('runs without its V8 flags')).toBe(options.prefix !== undefined);
});
