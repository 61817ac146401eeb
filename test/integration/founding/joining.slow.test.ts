import { expect, test } from 'vitest';
import { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { votersAt } from '../../kit/clusters/voter-changes.ts';
import { until } from '../../kit/until.ts';

const WITHOUT_IDS = { 'node.id': undefined };
const OFF = { 'operations.version.enable': false };

test('nodes that have only a seed get their ids from the cluster, become voters, and keep both', async () => {
  await using nodes = await NodeCluster.create(WITHOUT_IDS);
  const first = await nodes.start(1);
  const second = await nodes.start(2, nodes.seeds(1));
  const third = await nodes.start(3, nodes.seeds(2)); // not the leader
  expect([second, third].map(({ identity }) => identity)).toMatchObject(
    [2, 3].map((nodeId) => ({ nodeId, clusterId: first.identity.clusterId, quorumId: first.identity.quorumId })),
  );
  await votersAt(nodes, 3, [1, 2, 3]);
  await nodes.kill(1, 3);
  expect((await nodes.start(3, nodes.seeds(2))).identity.nodeId).toBe(3);
  await nodes.ready(2, 3);
  expect((await nodes.start(4, nodes.seeds(1, 2))).identity.nodeId).toBe(4);
});

test('a join raises the level of a cluster that an earlier version created', async () => {
  await using nodes = await NodeCluster.create(WITHOUT_IDS);
  await nodes.startReady([1], OFF);
  await expect(nodes.start(2, nodes.seeds(1))).rejects.toThrow(/accepts no joins; .*operations.version.enable=true/);
  await nodes.kill(1);
  expect((await nodes.start(1)).identity.quorumId).toBeUndefined();
  await Promise.all([2, 3].map((machine) => nodes.start(machine, nodes.seeds(1))));
  await votersAt(nodes, 1, [1, 2, 3]);
  const ids = () => new Set([1, 2, 3].map((machine) => nodes.node(machine).liveIdentity.quorumId()));
  await until('all nodes have one quorum id', () => ids().size === 1);
  expect([...ids()][0]).toMatch(/^migra-/);
  await nodes.kill(1);
  await expect(nodes.start(1, OFF)).rejects.toThrow(/changing voters; set operations.version.enable=true$/);
});

test('a join waits for an upgraded broker to register again, and fails if it does not', async () => {
  await using nodes = await NodeCluster.create({}, [1]);
  await nodes.startReady([1, 2], OFF);
  await nodes.startReady([1]);
  const joining = { ...WITHOUT_IDS, 'controller.quorum.voters': undefined, ...nodes.seeds(1) };
  await expect(nodes.start(3, joining)).rejects.toThrow('cannot assign a node id: an earlier version on node 2 ');
  await nodes.stop(2);
  const started = nodes.start(4, joining);
  await nodes.logged(/^4: /, 'cannot assign a node id');
  await nodes.start(2);
  expect((await started).identity.nodeId).toBe(3);
});

test('a seed that cannot be joined is rejected with the reason, and the directory stays empty', async () => {
  await using nodes = await NodeCluster.create(WITHOUT_IDS);
  const [one, two] = await Promise.all([nodes.start(1), nodes.start(2)]);
  await nodes.ready(1, 2);
  const { clusterId } = one.identity;
  await expect(nodes.start(3, { ...nodes.seeds(1), 'cluster.id': two.identity.clusterId })).rejects.toThrow(
    `node 1 at ${nodes.peerAddress(1)} belongs to cluster ${clusterId}, but cluster.id is ${two.identity.clusterId}; `,
  );
  await expect(nodes.start(3, nodes.seeds(1, 2))).rejects.toThrow('name nodes of one cluster only');
  await expect(nodes.start(3, { 'controller.quorum.bootstrap.servers': nodes.address(1) })).rejects.toThrow(
    `${nodes.address(1)} is a client port; name the peer port of that node, ${nodes.peerAddress(1)}`,
  );
  await expect(nodes.start(3, { ...nodes.seeds(1), 'node.id': 1 })).rejects.toThrow('node.id 1 is in use');
  await expect(nodes.start(3, { ...nodes.seeds(1), ...OFF })).rejects.toThrow('operations.version.enable=true');
  expect((await nodes.start(3, nodes.seeds(1))).identity).toMatchObject({ nodeId: 2, clusterId });

  await nodes.kill(2);
  await expect(nodes.start(2, nodes.seeds(1))).rejects.toThrow('two clusters cannot be merged');
  expect((await nodes.start(2)).identity).toEqual(two.identity);
});

test('an id that a running node has is rejected, also if that node is only a broker', async () => {
  await using nodes = await NodeCluster.create(WITHOUT_IDS);
  await nodes.start(1);
  const second = { ...nodes.seeds(1), 'node.id': 2, 'process.roles': 'broker' };
  await nodes.start(2, second);
  await nodes.ready(1, 2);
  await expect(nodes.start(3, second)).rejects.toThrow(`node.id 2 is in use by the node at ${nodes.peerAddress(2)}`);
  await nodes.kill(2);
  await nodes.start(3, second);
});

test('nodes without ids that share one seed list found a cluster, and replicate its internal topics', async () => {
  await using nodes = await NodeCluster.create(WITHOUT_IDS);
  const started = await Promise.all([1, 2, 3].map((machine) => nodes.start(machine, nodes.seeds(1, 2, 3))));
  expect(started.map(({ identity }) => identity.nodeId).toSorted()).toEqual([1, 2, 3]);
  await nodes.ready(1, 2, 3);
  const client = await nodes.client([1]);
  await client.admin.createTopic({ name: 'web', partitions: 1 });
  client
    .consumer({ topics: ['web'], group: 'readers' })
    .poll()
    .catch(() => {});
  const offsets = await until('the offsets topic exists', () =>
    started[0]!.loader.image.topicNamed('__consumer_offsets'),
  );
  expect(
    offsets.partitions.filter(({ replicas, partitionEpoch }) => replicas.length < 3 || partitionEpoch > 0),
  ).toEqual([]);
  expect((await nodes.start(4, nodes.seeds(1, 2, 3, 4))).identity.nodeId).toBe(4);
});

test('a broker does not register with another history that has taken the address of its leader (R24)', async () => {
  await using nodes = await NodeCluster.create(WITHOUT_IDS);
  const founder = { 'cluster.id': 'AAAAAAAAAAAAAAAAAAAAQQ' };
  const broker = { ...nodes.seeds(1), 'node.id': 2, 'process.roles': 'broker' };
  await Promise.all([nodes.start(1, founder), nodes.start(2, broker)]);
  await nodes.ready(1, 2);
  await until('the broker has flushed records', () => nodes.node(1).quorum.status().observers[0]!.logEndOffset > 0);
  await nodes.kill(2);
  await nodes.wipe(1);
  await nodes.startReady([1], founder);
  const { loader } = nodes.node(1);
  await nodes.start(2, broker);
  await nodes.logged(/^2: .*another history/);
  const later = loader.loadedOffset + 3;
  await until('the idle controller has written some records', () => loader.loadedOffset >= later);
  expect([...loader.image.brokers.keys()]).toEqual([1]);
});

test('a node that never received a record drops the identity of a founder that lost its disk', async () => {
  await using nodes = await NodeCluster.create(WITHOUT_IDS);
  await nodes.startReady([1]);
  const joiner = { ...nodes.seeds(1), 'node.id': 2 };
  const lost = await nodes.start(2, joiner);
  lost.quorum.close(); // before the response to its first fetch
  expect(lost.metadataLog.endOffset).toBe(0);
  await nodes.wipe(1);
  await nodes.kill(2);
  const { identity } = await nodes.start(1);
  expect(identity.clusterId).not.toBe(lost.identity.clusterId);
  expect((await nodes.start(2, joiner)).identity).toMatchObject({
    clusterId: identity.clusterId,
    quorumId: identity.quorumId,
  });
  await nodes.ready(2);
});
