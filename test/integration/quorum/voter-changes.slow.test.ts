import { Errors, type NodeId } from '@moldau/core';
import { ResourceType } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { NodeCluster, type Settings } from '../../kit/clusters/node-cluster.ts';
import { activeController, request, votersAre } from '../../kit/clusters/voter-changes.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

async function threeVoters(settings: Settings = {}): Promise<NodeCluster> {
  const cluster = await NodeCluster.create(settings);
  await cluster.start(1);
  await Promise.all([cluster.start(2, cluster.seeds(1)), cluster.start(3, cluster.seeds(1))]);
  await votersAre(cluster, 1, 2, 3);
  return cluster;
}

function keyOf(cluster: NodeCluster, id: number) {
  return { clusterId: null, voterId: id, voterDirectoryId: cluster.node(id).identity.directoryId };
}

async function createTopic(cluster: NodeCluster, at: number, name: string): Promise<void> {
  const topics = [{ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
  const response = await request(cluster, at, 'createTopics', { topics, timeoutMs: 30_000, validateOnly: false });
  expect(response.topics[0]!.errorCode).toBe(Errors.NONE);
}

async function kraftVersion(cluster: NodeCluster, at: number): Promise<number> {
  const software = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
  const { finalizedFeatures } = await request(cluster, at, 'apiVersions', software);
  return finalizedFeatures.find(({ name }) => name === 'kraft.version')?.maxVersionLevel ?? 0;
}

test('a second node waits as a standby, a third makes three voters, and they outlive the first', async () => {
  await using cluster = await NodeCluster.create();
  await cluster.start(1);
  await cluster.start(2, cluster.seeds(1));
  await until('node 2 is registered', () => cluster.node(1).loader.image.controllers.has(2 as NodeId));
  await createTopic(cluster, 2, 'first');
  await votersAre(cluster, 1);
  await cluster.start(3, cluster.seeds(2));
  await votersAre(cluster, 1, 2, 3);
  await cluster.kill(1);
  await createTopic(cluster, 3, 'second');
  expect(await kraftVersion(cluster, 2)).toBe(1);
});

test('no broker of three founders is unfenced before all of them vote', async () => {
  await using cluster = await NodeCluster.create();
  const votersAtUnfencing: (number | undefined)[] = [];
  await Promise.all(
    [1, 2, 3].map(async (id) => {
      await cluster.start(id, cluster.seeds(1, 2, 3));
      cluster.node(id).loader.listen((image) => {
        if ([...image.brokers.values()].some(({ fenced }) => !fenced)) votersAtUnfencing.push(image.voters?.length);
      });
    }),
  );
  await createTopic(cluster, 3, 'web');
  expect(new Set(votersAtUnfencing)).toEqual(new Set([3]));
});

test('a wiped voter at a new address votes under its new key, and a moved one gets its address recorded', async () => {
  await using cluster = await threeVoters({ 'metadata.log.max.record.bytes.between.snapshots': 1 });
  await cluster.wipe(2);
  await cluster.move(2);
  await cluster.start(2, cluster.seeds(3));
  await votersAre(cluster, 1, 2, 3);
  expect(cluster.log.join('\n')).toMatch(/^2: metadata log replaced by a snapshot/m);
  await cluster.stop(1);
  await cluster.move(1);
  await cluster.start(1);
  await votersAre(cluster, 1, 2, 3);
  await cluster.ready(1);
  const { stdout } = await moldau(['quorum', 'describe', '--bootstrap', cluster.address(1)]);
  expect(stdout).toMatch(new RegExp(`^2 .* ${keyOf(cluster, 2).voterDirectoryId} +${cluster.peerAddress(2)}$`, 'm'));
  await cluster.kill(3);
  await createTopic(cluster, 1, 'web');
});

test('a standby replaces a lost voter, which returns as a standby', async () => {
  await using cluster = await threeVoters({ 'balancer.node.lost.ms': 2_000 });
  await cluster.start(4, cluster.seeds(1));
  await cluster.kill(3);
  await votersAre(cluster, 1, 2, 4);
  await cluster.start(3, cluster.seeds(1));
  await createTopic(cluster, 3, 'web');
  await votersAre(cluster, 1, 2, 4);
});

test('a voter that restarts without the controller role leads until another has replaced it', async () => {
  await using cluster = await NodeCluster.create();
  await cluster.start(1);
  await cluster.start(2, { ...cluster.seeds(1), 'process.roles': 'broker' });
  await votersAre(cluster, 1);
  await cluster.stop(1);
  await cluster.start(1, { ...cluster.seeds(2), 'process.roles': 'broker' });
  await createTopic(cluster, 1, 'first');
  await cluster.start(3, cluster.seeds(1));
  await votersAre(cluster, 3);
  await createTopic(cluster, 1, 'second');
  expect([...cluster.node(1).loader.image.controllers.keys()]).toEqual([3]);
});

test('AddRaftVoter and RemoveRaftVoter respond when the change is committed, also if it removes the leader', async () => {
  await using cluster = await NodeCluster.create({ 'controller.quorum.auto.join.enable': false });
  await cluster.start(1);
  await cluster.start(2, cluster.seeds(1));
  await createTopic(cluster, 2, 'web');
  const voterIds = (at: number) => cluster.node(at).loader.image.voters?.map(({ id }) => id);
  const added = await request(cluster, 2, 'addRaftVoter', { ...keyOf(cluster, 2), timeoutMs: 30_000, listeners: [] });
  expect([added.errorCode, voterIds(1)]).toEqual([Errors.NONE, [1, 2]]);
  const removed = await request(cluster, 2, 'removeRaftVoter', keyOf(cluster, 1));
  expect([removed.errorCode, voterIds(1)]).toEqual([Errors.NONE, [2]]);
  expect(await request(cluster, 1, 'removeRaftVoter', keyOf(cluster, 2))).toMatchObject({
    errorCode: Errors.INVALID_REQUEST,
    errorMessage: 'node 2 is the last voter: add another voter first',
  });
  await cluster.stop(1);
  await until('node 1 is unregistered', async () => {
    const { errorCode } = await request(cluster, 2, 'unregisterController', { controllerId: 1 });
    return errorCode === Errors.NONE;
  });
  expect([...cluster.node(2).loader.image.controllers.keys()]).toEqual([2]);
});

test('controller.quorum.size grows and shrinks the quorum', async () => {
  await using cluster = await threeVoters();
  await Promise.all([cluster.start(4, cluster.seeds(1)), cluster.start(5, cluster.seeds(1))]);
  const resize = async (value: string) => {
    const configs = [{ name: 'controller.quorum.size', configOperation: 0, value }];
    const resources = [{ resourceType: ResourceType.BROKER, resourceName: '', configs }];
    const { responses } = await request(cluster, 5, 'incrementalAlterConfigs', { resources, validateOnly: false });
    expect(responses[0]!.errorCode).toBe(Errors.NONE);
  };
  await resize('5');
  await votersAre(cluster, 1, 2, 3, 4, 5);
  await resize('1');
  await until('one voter is left', () => cluster.node(5).loader.image.voters?.length === 1);
  await createTopic(cluster, 4, 'web');
});

test('a static quorum migrates when kraft.version is raised, but not while a node lacks the feature', async () => {
  await using cluster = await NodeCluster.create();
  const voters = cluster.voters(1, 2, 3);
  const restart = async (id: number) => {
    await cluster.stop(id);
    await cluster.start(id, voters);
    await createTopic(cluster, id, `after-${id}`);
  };
  const featureUpdates = [{ feature: 'kraft.version', maxVersionLevel: 1, upgradeType: 1 }];
  const raise = () => request(cluster, 1, 'updateFeatures', { featureUpdates, timeoutMs: 30_000, validateOnly: false });
  await Promise.all([1, 2, 3].map((id) => cluster.start(id, { ...voters, 'operations.version.enable': false })));
  expect((await raise()).errorCode).toBe(Errors.NONE);
  expect(await kraftVersion(cluster, 1)).toBe(1);
  await restart(1);
  await restart(2);
  while ((await activeController(cluster)) === 3) {
    cluster.node(3).quorum.resign();
    await until('node 3 has resigned', () => !cluster.node(3).controller?.isActive);
  }
  expect(await kraftVersion(cluster, 1)).toBe(0);
  expect((await raise()).errorMessage).toContain('an earlier version on node 3');
  await restart(3);
  expect(cluster.node(1).loader.image.voters).toBeUndefined();
  await until('the level is raised', async () => (await raise()).errorCode === Errors.NONE);
  await votersAre(cluster, 1, 2, 3);
  const ids = [1, 2, 3].map((id) => cluster.node(id).liveIdentity.quorumId());
  expect(ids).toEqual(Array(3).fill(cluster.node(1).loader.image.quorum!.id));
  expect(await kraftVersion(cluster, 1)).toBe(1);
});
