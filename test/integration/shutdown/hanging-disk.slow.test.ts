import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';

/** Runs before the node. Opening a FIFO without a writer blocks an I/O thread, as a hanging mount does. */
function blockingThread(cluster: ProcessCluster, when: 'at once' | 'in flushes'): string[] {
  const fifo = join(cluster.directory, 'fifo');
  execFileSync('mkfifo', [fifo]);
  const block = `() => fs.open(${JSON.stringify(fifo)}, 'r', () => {})`;
  const hangFlushes = `process.on('SIGTERM', () => { fs.fdatasync = ${block}; syncBuiltinESMExports(); })`;
  const imports = "import fs from 'node:fs'; import { syncBuiltinESMExports } from 'node:module';";
  return ['--import', cluster.file('block.mjs', `${imports} ${when === 'at once' ? `(${block})()` : hangFlushes}`)];
}

test('a process exits after a clean shutdown although a file call hangs', async () => {
  await using cluster = new ProcessCluster();
  const node = await cluster.add(1, {}, { nodeFlags: blockingThread(cluster, 'at once') });
  await startReady(node);
  expect(await node.end('SIGTERM')).toEqual([0, null]);
  expect(node.output).toMatch(/recorded the clean shutdown.*exiting because the node has stopped/s);
});

test('a process whose flushes hang exits with 1, and logs why', async () => {
  await using cluster = new ProcessCluster();
  const node = await cluster.add(1, {}, { nodeFlags: blockingThread(cluster, 'in flushes') });
  await startReady(node);
  expect(await node.end('SIGTERM')).toEqual([1, null]);
  expect(node.output).toMatch(/"step":"closing the logs".*exiting because the shutdown has made no progress/);
  expect(node.output).not.toContain('recorded the clean shutdown');
});
