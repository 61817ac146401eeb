import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { FIRST as FIRST_OF_UP } from '../../../packages/cli/src/cluster/free-ports.ts';
import { LAST as LAST_OF_TESTS } from '../../../packages/testing/src/free-ports.ts';
import { startReady } from './node-process.ts';
import { ProcessCluster } from './process-cluster.ts';

test('`moldau up --port 0` cannot take a port that a test has chosen for a node that is not listening yet', () => {
  expect(LAST_OF_TESTS).toBeLessThanOrEqual(FIRST_OF_UP);
});

test('startReady reports why a node has exited, although another node still waits for it', async () => {
  await using cluster = new ProcessCluster();
  const [first, ...others] = await cluster.voters();
  for (const { port } of others) {
    const server = createServer().listen(port, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
  }
  await expect(startReady(first, ...others)).rejects.toThrow(/node [23] has exited: port .* is in use/);
  expect(first.isRunning).toBe(true);
});
