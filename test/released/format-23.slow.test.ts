// The switched keystore and the deletion mark that write-format-23.ts has left.
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readAppliedStores } from '../../packages/server/src/io/authentication/applied-stores.ts';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { NODE_SETTINGS } from './format-14-application.ts';
import { orderTea, results, storedMark } from './format-23-application.ts';

test('format 23 names the keystore that a dynamic setting has selected', () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'moldau-format-'));
  execFileSync('tar', ['-xzf', join(import.meta.dirname, 'format-23.tar.gz'), '-C', directory.path]);
  const { settings, offset } = readAppliedStores(directory.path);
  expect(settings).toEqual({ 'listener.name.clients.ssl.keystore.location': expect.stringContaining('next') });
  expect(offset).toBeGreaterThan(0);
});

test('a table join of format 23 continues with its deletion mark', async () => {
  await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
  execFileSync('tar', ['-xzmf', join(import.meta.dirname, 'format-23.tar.gz'), '-C', nodes.directory, '1']);
  await nodes.startReady([1]);
  const client = await nodes.client([1]);
  const mark = await storedMark(client);
  expect(mark).toBeGreaterThan(0);
  await orderTea(client, join(nodes.directory, 'state'), 'second');
  expect((await readTopic(client, results)).map(({ value }) => value)).toEqual(['first at 2', 'second at 2']);
  // A task that ignored the mark would store 0.
  expect(await storedMark(client)).toBe(mark);
});
