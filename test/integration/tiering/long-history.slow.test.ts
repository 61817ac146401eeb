import { scaled } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { v8Flags } from '../../../packages/cli/src/cluster/v8-flags.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { MemoryS3 } from '../../kit/tiering/memory-s3.ts';
import { s3Settings } from '../../kit/tiering/s3-settings.ts';
import { startBundled } from '../../kit/tiering/start-bundled.ts';
import { until } from '../../kit/until.ts';

const OBJECTS = scaled(12_000, 1_000_000);
const PARTITIONS = 4;
const TIMEOUT_MS = 120_000 + OBJECTS;
const NAMES = [`${'0'.repeat(20)}.log`, 'index', 'state'];

function history(prefix: string): string[] {
  return Array.from({ length: OBJECTS }, (_, index) => {
    const segment = Math.floor(index / NAMES.length);
    return `${prefix}${segment % PARTITIONS}/7-${segment.toString(16).padStart(16, '0')}/${NAMES[index % NAMES.length]}`;
  });
}

test(`a broker with a heap of 64 MB deletes ${OBJECTS} objects while one request in 20 fails`, async () => {
  await using s3 = await MemoryS3.start();
  await using nodes = new ProcessCluster();
  const node = await nodes.add(1, { ...s3Settings(s3.endpoint), 'remote.log.manager.task.interval.ms': 200 });
  await startBundled([node], [...v8Flags(), '--max-old-space-size=64']);
  const client = await nodes.connect([node]);
  const configs = { 'remote.storage.enable': 'true', 'local.retention.bytes': '0' };
  await client.admin.createTopic({ name: 'web', partitions: PARTITIONS, replicationFactor: 1, configs });
  await client.producer().send({ topic: 'web', value: 'a' });
  const { remoteId } = await until('the record is uploaded', async () =>
    (await client.admin.storage.status()).topics.find(({ bytes }) => bytes > 0),
  );
  const prefix = `cluster/topics/${remoteId}/`;
  s3.fill(history(prefix));

  let [deleted, mostAhead] = [0, 0];
  s3.listedKeys = 0;
  s3.onChange = () => {
    mostAhead = Math.max(mostAhead, s3.listedKeys - deleted++);
  };
  s3.failsEvery = 20;
  const began = performance.now();
  await client.admin.deleteTopics(['web']);
  await until('only the marker is left', () => s3.objects.size === 1 || !node.isRunning, TIMEOUT_MS);
  expect(node.isRunning, node.log.slice(-2000)).toBe(true);
  const seconds = Math.round((performance.now() - began) / 1000);
  console.info(`deleted ${deleted} objects in ${seconds} s; ${s3.failures} of ${s3.requests} requests failed`);
  expect([deleted > OBJECTS, s3.failures > 0]).toEqual([true, true]);
  expect(mostAhead).toBeLessThan(2000);
});
