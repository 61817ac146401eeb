import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Errors } from '@moldau/core';
import { expect, test } from 'vitest';
import { unpackFormerVersion } from '../kit/clusters/former-version.ts';
import { startReady } from '../kit/clusters/node-process.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { Peer } from '../kit/protocol/peer.ts';
import { ShareGroupClient } from '../kit/protocol/share-group-client.ts';
import { until } from '../kit/until.ts';

async function withArchive(nodes: ProcessCluster) {
  const archive = new URL('format-11.tar.gz', import.meta.url).pathname;
  expect(spawnSync('tar', ['-xzf', archive, '-C', nodes.directory]).status).toBe(0);
  return await nodes.add(1, { 'log.dirs': join(nodes.directory, 'data') });
}

/**
 * One node, killed. Of the 40 records of `jobs`, the group `workers` has acquired 30. It has accepted the odd ones and
 * released the even ones from 4 on. In updates after that snapshot, it has accepted 0 and rejected 2, whose dead-letter
 * topic was missing.
 */
test('share groups of format 11 keep their unfinished records', { skip: process.platform !== 'linux' }, async () => {
  await using nodes = new ProcessCluster();
  const node = await withArchive(nodes);
  await startReady(node);
  const client = await nodes.connect([node]);
  const group = new ShareGroupClient(node.client, 'workers');
  await until('the lag is known', async () => (await group.progress())[0]!.lag >= 0);
  expect(await group.progress()).toEqual([{ startOffset: 2, lag: 24 }]);
  await client.admin.createTopic({ name: 'dlq.jobs', configs: { 'errors.deadletterqueue.group.enable': 'true' } });
  const { assignment } = await group.join('today', 'jobs');
  const released = Array.from({ length: 13 }, (_, i) => `${4 + 2 * i}-${4 + 2 * i}#2`);
  expect(await group.acquire('today', assignment!.topicPartitions[0]!.topicId)).toEqual([...released, '30-39#1']);
  await using letters = client.consumer({ topics: ['dlq.jobs'], from: 'beginning' });
  expect(String((await until('the dead letter is there', async () => (await letters.poll())[0])).value)).toBe('job 2');
});

test("an earlier release, which would give a share group's id away, rejects format 11", async () => {
  await using nodes = new ProcessCluster();
  const node = await withArchive(nodes);
  await node.start({ program: unpackFormerVersion(join(nodes.directory, 'former'), 6) });
  await until('the earlier release has exited', () => !node.isRunning);
  expect(node.log).toContain('with share groups, which need a later version of Moldau');
});

test('during a rolling upgrade a share group names the old node, and works after it', async () => {
  await using nodes = new ProcessCluster();
  const former = unpackFormerVersion(join(nodes.directory, 'former'), 6);
  const all = await nodes.voters({ 'offsets.topic.num.partitions': 3 });
  await Promise.all(all.map((node) => node.start({ program: former })));
  for (const node of all) await node.ready();
  const upgrade = async (index: number) => {
    await all[index]!.end('SIGINT');
    await startReady(all[index]!);
  };
  await upgrade(0);
  await upgrade(1);
  const client = await nodes.connect(all);
  await client.admin.createTopic({ name: 'jobs', partitions: 1 });
  const peer = new Peer('moldau', all[0].client);
  // The old node does not know the request, so find a group that another one coordinates.
  const groupId = await until('an upgraded node coordinates a group', async () => {
    const { coordinators } = await peer.request('findCoordinator', { coordinatorKeys: ['a', 'b', 'c'] });
    return coordinators.find(({ nodeId }) => nodeId === 1 || nodeId === 2)?.key;
  }).finally(() => peer.close());
  const group = new ShareGroupClient(all.map(({ client }) => client).join(), groupId);
  expect(await group.join('early', 'jobs')).toMatchObject({
    errorCode: Errors.UNSUPPORTED_VERSION,
    errorMessage: expect.stringContaining('an earlier version on node 3'),
  });
  await upgrade(2);
  await group.configure({ 'share.auto.offset.reset': 'earliest' });
  await client.producer().send({ topic: 'jobs', value: 'job' });
  const { assignment } = await group.join('later', 'jobs');
  expect(await group.acquire('later', assignment!.topicPartitions[0]!.topicId)).toEqual(['0-0#1']);
});
