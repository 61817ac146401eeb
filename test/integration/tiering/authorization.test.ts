import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Logger } from '@moldau/core';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { SECURED, userOf } from '../../kit/plain-users.ts';
import { until } from '../../kit/until.ts';

test('the store needs Describe on the cluster; restore and purge need Alter, and are audited', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'moldau-store-'));
  const lines: string[] = [];
  const log = (line: string) => void lines.push(line);
  const logger: Logger = { debug: log, info: log, warn: log, error: log, child: () => logger };
  const store = { 'remote.log.storage.url': `file://${directory.path}`, 'remote.log.manager.task.interval.ms': 200 };
  await using cluster = await startCluster({ brokers: 1, logger, settings: { ...SECURED, ...store } });
  const root = await userOf(cluster, 'root');
  const { storage: viewer } = (await userOf(cluster, 'viewer')).admin;
  const configs = { 'remote.storage.enable': 'true', 'remote.copy.interval.ms': '100' };
  await root.admin.createTopic({ name: 'web', partitions: 1, configs });
  await root.producer().send({ topic: 'web', value: 'a' });
  await until('the record is uploaded', async () => (await root.admin.storage.list())[0]?.name === 'web');
  const { remoteId } = (await root.admin.storage.list())[0]!;

  const denied = { error: 'CLUSTER_AUTHORIZATION_FAILED' };
  const reads = [() => viewer.status(), () => viewer.list(), () => viewer.check()];
  for (const read of reads) await expect(read()).rejects.toMatchObject(denied);
  await root.admin.addAcls([{ principal: 'User:viewer', operation: 'describe', resourceType: 'cluster' }]);
  expect(await viewer.list()).toMatchObject([{ name: 'web' }]);
  expect(await viewer.check()).toMatchObject([{ topic: 'web' }]);
  await expect(viewer.restore(remoteId, { name: 'copy' })).rejects.toMatchObject(denied);
  await expect(viewer.purge(remoteId)).rejects.toMatchObject(denied);

  await root.admin.storage.restore(remoteId, { name: 'copy' });
  await expect(root.admin.storage.purge(remoteId)).rejects.toThrow("topic 'web' owns prefix");
  expect(lines.filter((line) => /User:root .* request = (?:RestoreTopic|PurgePrefix)/.test(line))).toEqual([
    expect.stringContaining(`restore prefix ${remoteId} as topic copy`),
    expect.stringContaining(`POLICY_VIOLATION: purge prefix ${remoteId}`),
  ]);
});
