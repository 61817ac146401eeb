import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { v8Flags } from '../../../packages/cli/src/cluster/v8-flags.ts';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import type { Launch, System } from '../../kit/clusters/system.ts';

/** Starts bare-server.ts with the V8 flags of a node. It cannot be restarted, because it never reads its file. */
export async function startBareServer({ port, env }: Launch = {}): Promise<System> {
  const cluster = new ProcessCluster();
  const node = cluster.place(1, { ports: port ? [port] : await freePorts(1) });
  mkdirSync(node.dir);
  const launchedAt = performance.now();
  const program = join(import.meta.dirname, 'bare-server.ts');
  node.launch({ program, nodeFlags: v8Flags(), file: node.dir, args: [String(node.port)], env: { ...env } });
  await node.logged('listening').catch(async (error) => {
    await cluster.close();
    throw error;
  });
  const cannotRestart = () => Promise.reject(new Error('the bare server cannot be restarted'));
  return {
    name: 'bare',
    bootstrap: node.client,
    pids: cluster.pids,
    directories: [node.dir],
    launchedAt,
    kill: async () => void (await node.end()),
    start: cannotRestart,
    restart: cannotRestart,
    stop: () => cluster.close(),
  };
}
