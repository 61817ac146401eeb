import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { ClusterNode } from './cluster-file.ts';
import { NodeOutput } from './node-output.ts';
import { isRunning } from './node-process.ts';
import { rejectOnExit, startCluster } from './start-cluster.ts';

test('nodes whose pids cannot be stored in the cluster file are stopped', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-start-'));
  const obstacle = join(directory, 'cluster.json.next'); // simulates a full disk
  mkdirSync(obstacle);
  utimesSync(obstacle, 0, 0);
  const node = { id: 1, pid: null, roles: ['broker'], client: 'h:1', peer: 'h:2', http: 'h:3', dir: `${directory}/1` };
  const common = { file: join(directory, 'none.properties'), sets: [] };
  const start = startCluster(
    directory,
    { clusterId: 'x', nodes: [node] },
    common,
    new Map(),
    new AbortController().signal,
  );
  await expect(start).rejects.toThrow('cluster.json.next');
  expect(readdirSync('/proc').filter((pid) => isRunning({ ...node, pid: Number(pid) }))).toEqual([]);
  rmSync(directory, { recursive: true });
});

test.each([
  ['kill -SEGV $$', 'node 1 was killed by SIGSEGV; see'],
  ['echo "{}"; echo "the disk is full"', 'node 1: the disk is full'],
  [`echo '{"level":50,"msg":"halted: the disk has failed"}'; exit 70`, 'node 1: error: halted: the disk has failed'],
  ['echo one; echo two', 'node 1 exited during startup; see'],
])('a node that exits during startup is reported with the cause: %s', async (script, reason) => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-ended-'));
  const log = join(directory, 'log');
  const output = new NodeOutput(log);
  const child = spawn('sh', ['-c', `exec > ${log}; ${script}`]);
  await expect(rejectOnExit({ id: 1, dir: directory } as ClusterNode, child, output)).rejects.toThrow(reason);
  rmSync(directory, { recursive: true });
});
