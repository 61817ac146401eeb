import { formatStandalone } from '@moldau/server/io';
import { WAIT } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { votersAt } from '../../kit/clusters/voter-changes.ts';
import { until } from '../../kit/until.ts';

const ALL = { 'controller.quorum.founding': 'all' };
const three = [1, 2, 3];

test.each(['voters', 'seeds'])('founders that are listed as %s all vote before a broker is ready', async (list) => {
  await using nodes = await NodeCluster.create();
  for (const id of three.toReversed())
    void nodes.start(id, list === 'voters' ? nodes.voters(...three) : nodes.seeds(...three));
  await until('a broker is ready', () => three.some((id) => nodes.servers.get(id)?.isReady), WAIT.timeout, 1);
  // The image of the ready broker may lag behind what the founder has committed.
  expect(nodes.node(1).loader.image.voters).toHaveLength(3);
  await nodes.ready(1, 2, 3);
  expect(nodes.log.filter((line) => line.includes('founded'))).toEqual([
    expect.stringMatching(/^1: founded a new cluster \{/),
  ]);
  expect(new Set(three.map((id) => nodes.node(id).identity.quorumId)).size).toBe(1);
});

test('with a founder that does not support operations, all found as earlier versions do', async () => {
  await using nodes = await NodeCluster.create();
  const started = three.map((id) =>
    nodes.start(id, { ...nodes.voters(...three), ...ALL, 'operations.version.enable': id !== 3 }),
  );
  await nodes.ready(1, 2, 3);
  for (const { identity, loader } of await Promise.all(started)) {
    expect(Object.keys(identity).toSorted()).toEqual(['clusterId', 'directoryId', 'nodeId', 'voters']);
    expect(loader.image.features.has('operations.version')).toBe(false);
  }
});

test.concurrent('silence is no reason to found, but a standalone directory is (R25)', async () => {
  await using nodes = await NodeCluster.create();
  const settings = { ...nodes.voters(...three), ...ALL };
  for (const id of [1, 2]) void nodes.start(id, settings);
  expect(await nodes.logged(/^2: no cluster is founded/)).toMatch(`node 3 at ${nodes.peerAddress(3)}`);
  expect(await nodes.logged(/^1: no cluster is founded/)).toMatch('moldau storage format FILE --standalone');
  await expect(formatStandalone(nodes.configuration(2, settings))).rejects.toThrow(/in use|uses/);
  await nodes.kill(2);
  const { quorumId } = await formatStandalone(nodes.configuration(2, settings));
  await expect(formatStandalone(nodes.configuration(2, settings))).rejects.toThrow('already holds node 2');
  await nodes.start(2, settings);
  await nodes.ready(1, 2);
  expect((await nodes.start(3, settings)).identity.quorumId).toBe(quorumId);
  await votersAt(nodes, 1, three);
});

test.concurrent('a majority of a static list founds at level 0, and accepts the silent founder with an empty log', async () => {
  await using nodes = await NodeCluster.create();
  const [second, third] = await Promise.all([2, 3].map((id) => nodes.start(id, nodes.voters(...three))));
  await nodes.ready(2, 3);
  expect(await nodes.logged(/^2: founding a new cluster/)).toMatch(
    `without a response from node 1 at ${nodes.peerAddress(1)}`,
  );
  expect(second!.identity.quorumId).toMatch(/^found-/);
  expect(third!.identity.quorumId).toBe(second!.identity.quorumId);
  expect(second!.loader.image.features.has('operations.version')).toBe(false);
  expect((await nodes.start(1, nodes.voters(...three))).identity).toMatchObject({
    voters: three,
    quorumId: second!.identity.quorumId,
  });
  await nodes.ready(1);
});

test.concurrent('empty nodes that see a member without a leader found nothing, even after it falls silent', async () => {
  await using nodes = await NodeCluster.create();
  await nodes.startReady(three, nodes.voters(...three));
  await nodes.kill(3);
  await nodes.wipe(1, 2);
  await nodes.start(3, nodes.voters(...three));
  for (const id of [1, 2]) void nodes.start(id, nodes.voters(...three));
  expect(await nodes.logged(/^1: waiting to join/)).toMatch('moldau quorum recover');
  await nodes.kill(3);
  const reminders = () => nodes.log.filter((line) => /^1: .*a cluster has existed/.test(line));
  await until('node 1 has waited for longer than a majority does', () => reminders().length >= 2);
  expect([...nodes.servers.keys()]).toEqual([]);
});
