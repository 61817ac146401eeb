// Commands that have an end must reach it when their cluster disappears.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MoldauError } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';

async function clusterWithTopic() {
  const cluster = await startCluster({ brokers: 1 });
  onTestFinished(() => cluster.stop());
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'web', partitions: 1 });
  return { cluster, client };
}

test('redrive fails if the cluster disappears while it plans or sends', async () => {
  const { cluster, client } = await clusterWithTopic();
  await client.admin.createTopic({ name: 'web.dead', partitions: 1 });
  for (const value of 'ab') await client.producer().send({ topic: 'web.dead', value });
  const impatient = await cluster.client({ defaultApiTimeoutMs: 2000 });
  const plan = await impatient.planRedrive('web.dead', { to: 'web' });
  const selection = await impatient.planRedrive('web.dead', { to: 'web', select: ({ offset }) => offset === 0 });
  await cluster.kill(1);
  const outcomes = await Promise.allSettled([
    impatient.planRedrive('web.dead', { to: 'web' }),
    plan.execute(),
    selection.execute(),
  ]);
  const failure = { status: 'rejected', reason: expect.any(MoldauError) };
  expect(outcomes).toEqual([failure, failure, failure]);
});

test('perf produce stops sending once its records time out', async () => {
  const { cluster, client } = await clusterWithTopic();
  const directory = mkdtempSync(join(tmpdir(), 'moldau-test-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const config = join(directory, 'client.properties');
  writeFileSync(config, 'request.timeout.ms=2000\ndelivery.timeout.ms=3000\n');
  const words = ['perf', 'produce', 'web', '--records', '100000', '--rate', '100', '--config', config];
  const running = moldau(words, '', cluster.bootstrap);
  const end = async () => (await client.admin.listOffsets([{ topic: 'web', partition: 0, at: 'end' }]))[0]!.offset;
  await expect.poll(end).toBeGreaterThan(0);
  await cluster.kill(1);
  expect(await running).toMatchObject({ code: 1, stderr: expect.stringContaining('stopped after') });
});
