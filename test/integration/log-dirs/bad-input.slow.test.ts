import { hash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { serverProgram } from '../../../packages/cli/src/cluster/server-program.ts';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { until } from '../../kit/until.ts';

const program = fileURLToPath(serverProgram());
const nodes = new ProcessCluster();
const data = join(nodes.directory, 'disks');
const paths = (...names: string[]) => names.map((name) => join(data, name)).join();
let node: NodeProcess;

/** Node 1 has the directories `a` and `b`, and node 2 of another cluster has `x` and `y`. Both are stopped. */
beforeAll(async () => {
  node = await nodes.add(1, { 'log.dirs': paths('a', 'b') });
  const both = [node, await nodes.add(2, { 'log.dirs': paths('x', 'y') })];
  await Promise.all(both.map((each) => each.start({ program })));
  for (const each of both) {
    await each.ready();
    const client = await nodes.connect([each]);
    await client.admin.createTopic({ name: 'web', partitions: 2 });
    for (const partition of [0, 1]) await client.producer().send({ topic: 'web', partition, value: 'kept' });
    await each.end('SIGINT');
  }
  symlinkSync(join(data, 'b'), join(nodes.directory, 'link'));
  mkdirSync(join(data, 'kafka/web-0'), { recursive: true });
  writeFileSync(join(data, 'file'), '');
});
afterAll(() => nodes[Symbol.asyncDispose]());

/** Omits the state stores, which a node opens to read its identity. */
function contents(): Record<string, string> {
  const entries = readdirSync(data, { recursive: true, withFileTypes: true });
  const kept = entries.filter(({ name }) => !name.startsWith('state.mdb'));
  const pathOf = ({ parentPath, name }: (typeof kept)[number]) => join(parentPath, name);
  return Object.fromEntries(
    kept.map((one) => [pathOf(one), one.isFile() ? hash('sha1', readFileSync(pathOf(one))) : '']),
  );
}

test.each([
  ['the same directory twice', paths('a', 'b', 'b/'), /log.dirs names .*\/b twice/],
  ['a link to a listed directory', `${paths('a', 'b')},${nodes.directory}/link`, /are the same directory/],
  ['a nested directory', paths('a', 'b', 'b/inner'), /b\/inner is inside .*\/b/],
  ['a disk of another node', paths('a', 'b', 'new', 'y'), /y is a log directory of node 2 of cluster/],
  ['the home directory of another node', paths('a', 'b', 'x'), /both hold a state.mdb/],
  ['replicas that it did not write', paths('a', 'b', 'kafka'), /kafka holds web-0, but no log-directory.json/],
  ['a file', paths('a', 'b', 'file'), /file cannot become a log directory/],
  ['an unmounted home directory', paths('unmounted', 'b'), /none of the directories holds that node's state.mdb/],
  ['only a directory that is not its home', paths('b'), /b is one of several log directories of a node/],
])('a node with %s exits with one message, and touches no data', async (_, logDirs, message) => {
  const [before, printed] = [contents(), node.log.length];
  node.configure({ 'log.dirs': logDirs });
  await node.start({ program });
  await until('the node has exited', () => !node.isRunning);
  const errors = node.log
    .slice(printed)
    .split('\n')
    .filter((line) => line !== '' && !line.includes('"level":30'));
  expect(errors).toEqual([expect.stringMatching(message)]);
  expect(contents()).toEqual(before);
});

test('a node starts without a missing directory, says so once, and does not create it', async () => {
  renameSync(join(data, 'b'), join(data, 'away'));
  const printed = node.log.length;
  node.configure({ 'log.dirs': paths('a', 'b') });
  await node.start({ program });
  await node.ready();
  const errors = node.log
    .slice(printed)
    .split('\n')
    .filter((line) => line.includes('"level":50'));
  expect(errors).toEqual([expect.stringMatching(/b does not exist.*log directory failed/)]);
  expect(readdirSync(data)).not.toContain('b');
});
