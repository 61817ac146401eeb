import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type ClusterNode, changeCluster, changePid, findCluster, readCluster, removeStale } from './cluster-file.ts';
import { restartNode } from './restart-node.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-cli-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const node = (id: number, pid: number | null): ClusterNode => {
  return { id, pid, roles: ['broker'], client: 'h:1', peer: 'h:2', http: 'h:3', dir: `/d/node-${id}` };
};

test('the error for a directory without a cluster has the remedy', () => {
  expect(findCluster(directory)).toBeUndefined();
  expect(() => readCluster(directory)).toThrow('--dir');
});

test('a pid is changed only if the expected pid is still stored', () => {
  changeCluster(directory, () => ({ clusterId: 'x', nodes: [node(1, 10), node(2, 20)] }));
  changePid(directory, 2, null, 19);
  expect(readCluster(directory).nodes.map(({ pid }) => pid)).toEqual([10, 20]);
  changePid(directory, 2, null, 20);
  changePid(directory, 1, 11);
  expect(readCluster(directory).nodes.map(({ pid }) => pid)).toEqual([11, null]);
});

test('a failed change leaves the file unchanged and unlocked', () => {
  changeCluster(directory, () => ({ clusterId: 'x', nodes: [] }));
  const fail = () => {
    throw new Error('no');
  };
  expect(() => changeCluster(directory, fail)).toThrow('no');
  expect(readCluster(directory).clusterId).toBe('x');
  expect(readdirSync(directory)).toEqual(['cluster.json']);
});

test('a lock left by a dead process expires', () => {
  const lock = join(directory, 'cluster.json.next');
  writeFileSync(lock, '');
  utimesSync(lock, 0, 0);
  changeCluster(directory, () => ({ clusterId: 'x', nodes: [] }));
  expect(readCluster(directory).clusterId).toBe('x');
});

test('a lock that another command has just acquired is kept', () => {
  const lock = join(directory, 'cluster.json.next');
  writeFileSync(lock, 'held');
  removeStale(lock);
  expect(readdirSync(directory)).toEqual(['cluster.json.next']);
  utimesSync(lock, 0, 0);
  removeStale(lock);
  removeStale(lock);
  expect(readdirSync(directory)).toEqual([]);
});

test('a copy does not stand for its original, and a moved directory starts no node at its former path', async () => {
  const [data, copy, link] = [join(directory, 'data'), join(directory, 'copy'), join(directory, 'link')];
  const first = { ...node(1, null), dir: join(data, 'node-1') };
  const cluster = changeCluster(data, () => ({ clusterId: 'x', nodes: [first] }));
  mkdirSync(first.dir);
  cpSync(data, copy, { recursive: true });
  symlinkSync(data, link);
  expect(() => readCluster(copy)).toThrow(`${copy} is a copy of ${data}`);
  expect([readCluster(link), findCluster(copy)]).toEqual([cluster, cluster]);

  rmSync(data, { recursive: true });
  expect(readCluster(copy)).toEqual(cluster);
  await expect(restartNode(copy, cluster, first)).rejects.toThrow(`moldau up --dir ${copy}`);
});
