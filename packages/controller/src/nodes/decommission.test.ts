import { Errors, type NodeId, uuidToBytes, ZERO_UUID } from '@moldau/core';
import { hasOperations } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { clusterId } from '../testing/controller-harness.ts';
import { OperatorHarness } from '../testing/operator-harness.ts';

const isRegistered = (cluster: OperatorHarness, id: number) => cluster.image.brokers.has(id as NodeId);

test('a node is unregistered only when it has neither a replica nor a vote (O1)', () => {
  const cluster = new OperatorHarness([1, 2, 3, 4]);
  cluster.voterIds = [1, 2, 3, 4];
  cluster.assign('web', 4, 1, 2);
  expect(cluster.operate('DecommissionNodes', { nodeIds: [4] }).nodes).toEqual([
    { id: 4, isDown: false, isVoter: true, replicas: 1, lastCopies: [] },
  ]);
  cluster.voterIds = [1, 2, 3];
  cluster.run(1_000);
  expect(cluster.node(4)?.decommission?.waitsFor).toBe('1 replica must still move');
  cluster.voterIds = [1, 2, 3, 4];
  cluster.call('deleteTopics', { topics: [{ name: 'web', topicId: ZERO_UUID }], topicNames: [], timeoutMs: 1_000 });
  cluster.failOver();
  cluster.run(1_000);
  expect(cluster.node(4)?.decommission?.waitsFor).toBe('its vote must still be removed');
  cluster.voterIds = [1, 2, 3];
  cluster.run(500);
  expect([isRegistered(cluster, 4), cluster.node(4)?.state]).toEqual([false, 'decommissioned']);
});

test('the directory is banned until a recommission, and an empty one may reuse the id (O3)', () => {
  const cluster = new OperatorHarness([1, 2, 3, 4]);
  cluster.operate('DecommissionNodes', { nodeIds: [1, 2], allExcept: true });
  cluster.run(500);
  expect([cluster.register(3), cluster.register(4)]).toEqual([-1, -1]);
  expect(cluster.operate('DecommissionNodes', { nodeIds: [3] })).toMatchObject({ error: Errors.NONE, nodes: [] });
  expect(cluster.operate('RecommissionNodes', { nodeIds: [1, 3] }).changed).toEqual([3]);
  cluster.start(3);
  cluster.start(4, { after: 'new-disk' });
  cluster.run(1_000);
  expect([3, 4].map((id) => cluster.node(id)?.state)).toEqual(['active', 'active']);
});

test('a directory that was replaced during the decommission is banned too, but only at its end (O3)', () => {
  const cluster = new OperatorHarness([1, 2, 3, 4]);
  cluster.voterIds = [1, 2, 3, 4];
  const directory = () => cluster.image.brokers.get(4 as NodeId)!.directoryIds[0]!;
  const first = directory();
  cluster.operate('DecommissionNodes', { nodeIds: [4] });
  cluster.crash(4);
  cluster.start(4, { after: 'new-disk' });
  const second = directory();
  cluster.failOver();
  expect(cluster.goals(4).bannedDirectoryIds).toEqual([]);
  cluster.voterIds = [1, 2, 3];
  cluster.run(500);
  expect(cluster.goals(4).bannedDirectoryIds).toEqual([first, second]);
});

test('a drained broker that is unregistered leaves no goal behind for the next one with its id', () => {
  const cluster = new OperatorHarness([1, 2, 3, 4]);
  cluster.operate('AlterBalancer', { drain: [4] });
  cluster.crash(4);
  expect(cluster.call('unregisterBroker', { brokerId: 4 }).errorCode).toBe(Errors.NONE);
  expect(cluster.node(4)).toBeUndefined();
});

test.each(['unregistered', 'decommissioned'])('a directory stays superseded when its successor is %s (R38)', (end) => {
  const cluster = new OperatorHarness([1, 2, 3, 4]);
  const { directoryIds, incarnationId, features } = cluster.image.brokers.get(4 as NodeId)!;
  const ids = { directoryId: uuidToBytes(directoryIds[0]!), incarnationId: uuidToBytes(incarnationId) };
  const former = messages.peer.RegisterBrokerRequest.create({
    ...ids,
    clusterId,
    brokerId: 4,
    features: [...features],
  });
  cluster.crash(4);
  cluster.start(4, { after: 'new-disk' });
  cluster.crash(4);
  if (end === 'unregistered') cluster.call('unregisterBroker', { brokerId: 4 });
  else cluster.operate('DecommissionNodes', { nodeIds: [4] });
  cluster.run(500);
  cluster.operate('RecommissionNodes', { nodeIds: [4] });
  expect(cluster.node(4)).toBeUndefined();
  expect(cluster.call('registerBroker', former).message).toContain('recommission 4 --superseded');
  cluster.operate('RecommissionNodes', { nodeIds: [4], superseded: true });
  expect(cluster.call('registerBroker', former).error).toBe(Errors.NONE);
});

test('a preview changes nothing', () => {
  const cluster = new OperatorHarness([1, 2]);
  expect(cluster.operate('DecommissionNodes', { nodeIds: [2], validateOnly: true }).nodes).toHaveLength(1);
  expect(cluster.image.nodeGoals.size).toBe(0);
});

describe('a decommission is rejected as a whole', () => {
  function expectRejection(cluster: OperatorHarness, nodeIds: number[], message: RegExp): void {
    const { endOffset } = cluster.image;
    expect(cluster.operate('DecommissionNodes', { nodeIds }).message).toMatch(message);
    expect(cluster.image.endOffset).toBe(endOffset);
  }

  test('for an unknown node, and for the last broker', () => {
    const cluster = new OperatorHarness([1, 2]);
    expectRejection(cluster, [2, 7], /no node 7; the nodes are 1, 2/);
    expectRejection(cluster, [1, 2], /no broker would remain/);
  });

  test('if too few brokers would remain, counting the goal of another operator', () => {
    const cluster = new OperatorHarness([1, 2, 3, 4]);
    cluster.assign('web', 2, 3, 4);
    expect(cluster.operate('DecommissionNodes', { nodeIds: [4] }).error).toBe(Errors.NONE);
    expectRejection(cluster, [3], /web-0: replication factor 3 exceeds the 2 usable brokers; add a broker/);
  });

  test('if the move could not complete, because a replica that stays is down and no broker can replace it', () => {
    const cluster = new OperatorHarness([1, 2, 3, 4]);
    cluster.assign('web', 1, 2, 3);
    cluster.crash(3);
    expectRejection(cluster, [2], /factor 3 exceeds the 2 usable brokers \(down, cordoned or drained: node 3\)/);
  });

  test('if it would take away the broker to which an earlier decommission moves its replicas', () => {
    const cluster = new OperatorHarness([1, 2, 3, 4]);
    cluster.assign('web', 2, 3, 4);
    cluster.operate('DecommissionNodes', { nodeIds: [4] });
    expectRejection(cluster, [1], /too few brokers would remain for web-0/);
  });

  test('if the quorum would fall below three voters, or lose its last one', () => {
    const cluster = new OperatorHarness([1, 2, 3, 4]);
    cluster.voterIds = [1, 2, 3];
    expectRejection(cluster, [3], /only nodes 1, 2 would remain .* controller.quorum.size is 3/);
    cluster.voterIds = [1];
    expectRejection(cluster, [1], /no voter would remain/);
  });

  test('if a node that is down has the last copy (O2)', () => {
    const cluster = new OperatorHarness([1, 2]);
    cluster.assign('web', 2);
    cluster.crash(2);
    expectRejection(cluster, [2], /last complete copy of web-0; start it again, or .* --accept-data-loss/);
  });
});

describe('the consent to data loss (O2)', () => {
  function twoLoneCopies(): OperatorHarness {
    const cluster = new OperatorHarness([1, 2, 3]);
    cluster.assign('web', 2);
    cluster.assign('logs', 3);
    cluster.crash(2);
    cluster.run(4_000);
    return cluster;
  }

  test('does not bind a node that was running, even after it fails', () => {
    const cluster = twoLoneCopies();
    const { warnings } = cluster.operate('DecommissionNodes', { nodeIds: [2, 3], acceptDataLossOf: [2, 3] });
    expect(warnings).toEqual(['node 3 is running, so --accept-data-loss does not apply to it']);
    expect([2, 3].map((id) => cluster.goals(id).dataLossAccepted)).toEqual([true, false]);
    cluster.crash(3);
    cluster.run(10_000);
    expect(cluster.node(3)?.decommission).toMatchObject({ isBlocked: true, waitsFor: expect.stringMatching(/logs-0/) });
    expect(cluster.controller.nodes.blockedDecommissions(cluster.now)).toBe(1);
    expect([isRegistered(cluster, 3), cluster.partition('logs').elr]).toEqual([true, [3]]);
  });

  test('ends when the node returns, and is not revived when it fails again', () => {
    const cluster = twoLoneCopies();
    cluster.operate('DecommissionNodes', { nodeIds: [2], acceptDataLossOf: [2] });
    cluster.start(2);
    cluster.crash(2);
    cluster.operate('DecommissionNodes', { nodeIds: [2] });
    expect(cluster.goals(2)).toMatchObject({ decommissioning: true, dataLossAccepted: false });
  });

  test('ends when the node sends heartbeats again, even if it stays fenced', () => {
    const cluster = twoLoneCopies();
    cluster.operate('DecommissionNodes', { nodeIds: [2], acceptDataLossOf: [2] });
    cluster.heartbeat(2, { wantFence: true });
    cluster.run(1_000);
    expect([cluster.goals(2).dataLossAccepted, cluster.partition().elr]).toEqual([false, [2]]);
  });

  test('is not taken by a new controller before the nodes have had time to find it', () => {
    const cluster = twoLoneCopies();
    cluster.failOver();
    const { error } = cluster.operate('DecommissionNodes', { nodeIds: [2], acceptDataLossOf: [2] });
    expect([error, cluster.image.nodeGoals.size]).toEqual([Errors.LEADER_NOT_AVAILABLE, 0]);
  });
});

test('a decommission names the other node that a leaderless partition waits for', () => {
  const cluster = new OperatorHarness([1, 2, 3], { 'min.insync.replicas': 1 });
  cluster.assign('web', 2, 3);
  cluster.crash(3);
  cluster.crash(2);
  cluster.start(3);
  cluster.operate('DecommissionNodes', { nodeIds: [3] });
  expect(cluster.node(3)?.decommission).toMatchObject({
    isBlocked: true,
    waitsFor: 'web-0 cannot move without a leader; start node 2',
  });
});

test.each([true, false])('cordoned.log.dirs raises the level only of an upgraded cluster: %s', (isUpgraded) => {
  const cluster = new OperatorHarness([1, 2], { 'operations.version.enable': false });
  cluster.upgrade({ 'operations.version.enable': isUpgraded });
  const configs = [{ name: 'cordoned.log.dirs', configOperation: 0, value: '*' }];
  const resources = [{ resourceType: 4, resourceName: '2', configs }];
  const { responses } = cluster.call('incrementalAlterConfigs', { resources, validateOnly: false });
  expect([responses[0]?.errorCode, hasOperations(cluster.image)]).toEqual([Errors.NONE, isUpgraded]);
});

test('a change needs Alter on the cluster, and the list needs Describe', () => {
  const cluster = new OperatorHarness([1, 2], {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  });
  const identity = { principal: 'User:bob', roles: [] };
  const bob = {
    identity,
    remoteAddress: '10.0.0.1:1',
    clientId: '',
    apiVersion: 0,
    isClustersOwn: false,
    brokersAuthorizer: undefined,
  };
  expect(cluster.operate('DescribeNodes', {}, bob).error).toBe(Errors.CLUSTER_AUTHORIZATION_FAILED);
  const describeCluster = {
    resourceType: 4,
    resourceName: 'kafka-cluster',
    resourcePatternType: 3,
    principal: 'User:bob',
    host: '*',
    operation: 8,
    permissionType: 3,
  };
  cluster.call('createAcls', { creations: [describeCluster] });
  expect(cluster.operate('DescribeNodes', {}, bob).nodes).toHaveLength(2);
  expect(cluster.operate('DecommissionNodes', { nodeIds: [2] }, bob).error).toBe(Errors.CLUSTER_AUTHORIZATION_FAILED);
  expect(cluster.image.nodeGoals.size).toBe(0);
});
