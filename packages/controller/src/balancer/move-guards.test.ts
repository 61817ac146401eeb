import { Errors, MINUTE, type NodeId, uuidToBytes } from '@moldau/core';
import { supportedFeatures } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { BalancerHarness, GB } from '../testing/balancer-harness.ts';

const decommission = (harness: BalancerHarness, id: number) => harness.operate('DecommissionNodes', { nodeIds: [id] });

describe('a move to a disk that is too small (O5)', () => {
  const reasons: [string, (harness: BalancerHarness) => void][] = [
    ['replication-factor', (harness) => harness.set('balancer.min.replication.factor', 3)],
    ['lost', (harness) => harness.kill(2)],
    ['decommission', (harness) => harness.setGoals(2, { decommissioning: true })],
    ['rack', () => {}],
  ];

  test.each(reasons)('starts neither after a failover nor after a restart of the target: %s', (reason, prepare) => {
    const harness = new BalancerHarness(2, {}, reason === 'rack' ? ['a', 'a'] : []);
    harness.create('web', { replicationFactor: 2 });
    harness.diskBytes.set(3, GB);
    harness.start(3, { rack: 'b' });
    harness.run(1_000);
    prepare(harness);
    harness.silent.add(3);
    harness.failOver();
    harness.run(12_000);
    expect(harness.started).toBe(0);
    expect(harness.status.waits).toContainEqual(
      expect.objectContaining({ reason, cause: 'sizes', awaited: [3], isBlocked: false }),
    );
    harness.silent.clear();
    harness.run(2_000);
    harness.start(3, { rack: 'b' });
    harness.advance(100);
    harness.run(2_000);
    expect(harness.started).toBe(0);
  });

  test('does not start before the size of the partition is known', () => {
    const harness = new BalancerHarness(2, { 'balancer.min.replication.factor': 2 });
    harness.diskBytes.set(2, GB);
    harness.silent.add(1);
    harness.create('web', { replicationFactor: 1 });
    harness.run(5_000);
    expect([harness.started, harness.status.waits]).toMatchObject([0, [{ cause: 'sizes', awaited: [1] }]]);
  });

  function copying(start: (harness: BalancerHarness) => void): BalancerHarness {
    const harness = new BalancerHarness(3, { 'balancer.moves.per.broker': 1 });
    harness.assign('web', [1]);
    harness.catchesUp = false;
    start(harness);
    harness.run(2_000);
    expect(harness.partition().adding).toEqual([2]);
    harness.diskBytes.set(2, GB);
    return harness;
  }

  test('goes to another broker when its target passes the limit', () => {
    const harness = copying((harness) => harness.setGoals(1, { decommissioning: true }));
    harness.run(4_000);
    expect(harness.partition().replicas).toEqual([3, 1]);
  });

  test('is canceled even if the other broker must wait', () => {
    const harness = copying((harness) => harness.setGoals(1, { decommissioning: true }));
    harness.silent.add(3);
    harness.start(3);
    harness.run(4_000);
    expect(harness.partition().replicas).toEqual([1]);
  });

  test("continues if it is an operator's", () => {
    const harness = copying((harness) => harness.reassign([2]));
    harness.run(15_000);
    expect(harness.partition().adding).toEqual([2]);
  });
});

describe('a move to a broker with several log directories (O5)', () => {
  /** A directory of 10 GB with this much space below the limit of 80 %. */
  const directory = (gigabytes: number, more: Partial<messages.peer.DirectorySizes> = {}) =>
    messages.peer.DirectorySizes.create({
      totalBytes: 10 * GB,
      usableBytes: (2 + gigabytes) * GB,
      takesReplicas: true,
      takesNextMove: true,
      ...more,
    });

  /** Broker 1 has partitions of 1 GB. */
  function withDirectories(topics: string[], directories: messages.peer.DirectorySizes[]): BalancerHarness {
    const harness = new BalancerHarness(2, { 'balancer.mode': 'heal' });
    for (const topic of topics) harness.assign(topic, [1]);
    harness.directories.set(2, directories);
    harness.catchesUp = false;
    harness.run(12_000);
    return harness;
  }

  test.each([
    ['each is too small', [directory(0.7), directory(0.7), directory(0.7)]],
    ['the large one is cordoned', [directory(0.7), directory(5, { takesReplicas: false, takesNextMove: false })]],
  ])('does not start if %s', (_, directories) => {
    const harness = withDirectories(['web'], directories);
    expect(JSON.stringify(decommission(harness, 1))).toContain('below balancer.disk.max.percent');
    harness.setGoals(1, { decommissioning: true });
    harness.run(4_000);
    expect([harness.started, harness.status.waits]).toMatchObject([0, [{ cause: 'no-space', awaited: [2] }]]);
  });

  test('waits for the copies with which it might not fit into one directory', () => {
    const harness = withDirectories(['web', 'app', 'pay'], [directory(2.5), directory(2.5)]);
    harness.set('balancer.moves.per.broker', 5);
    harness.setGoals(1, { decommissioning: true });
    harness.run(4_000);
    expect([harness.started, harness.status.waits]).toMatchObject([2, [{ cause: 'slot' }]]);
    harness.catchesUp = true;
    harness.run(15_000);
    expect(harness.started).toBe(3);
  });

  test('is canceled when its own directory passes the limit', () => {
    const harness = withDirectories(['web'], [directory(2), directory(2)]);
    harness.setGoals(1, { decommissioning: true });
    harness.run(2_000);
    expect(harness.partition().adding).toEqual([2]);
    const copies = [{ topicId: uuidToBytes(harness.partition().topicId), partitions: [0], bytes: [0] }];
    harness.directories.set(2, [directory(0.5, { copies }), directory(0.6)]);
    harness.run(4_000);
    expect(harness.partition().replicas).toEqual([1]);
  });
});

describe('a broker that never reports its sizes', () => {
  function healing(brokers: number): BalancerHarness {
    const harness = new BalancerHarness(brokers);
    harness.assign('web', [1, 2]);
    harness.silent.add(3);
    harness.kill(2);
    harness.run(35_000);
    return harness;
  }

  test('is passed over for another target', () => {
    expect(healing(4).partition().replicas).toEqual([1, 4]);
  });

  test('blocks healing until an operator overrides that', () => {
    const harness = healing(3);
    expect(harness.status).toMatchObject({ blockedPartitions: 1, waits: [{ cause: 'sizes', awaited: [3] }] });
    harness.set('balancer.sizes.required', 'false');
    harness.run(2_000);
    expect(harness.partition().replicas).toEqual([1, 3]);
  });

  test('delays the check of a decommission, and then fails it until an operator overrides that', () => {
    const harness = new BalancerHarness(2);
    harness.assign('web', [1]);
    harness.silent.add(2);
    harness.run(1_000);
    expect(decommission(harness, 1).error).toBe(Errors.LEADER_NOT_AVAILABLE);
    harness.run(35_000);
    expect(decommission(harness, 1).message).toMatch(/node 2 .*balancer.sizes.required=false/);
    harness.set('balancer.sizes.required', 'false');
    expect(decommission(harness, 1).error).toBe(Errors.NONE);
  });
});

test('a decommission does not count the free space of a broker that has the partition already', () => {
  const harness = new BalancerHarness(3, { 'balancer.mode': 'heal' });
  harness.assign('web', [1, 2]);
  harness.diskBytes.set(3, GB);
  harness.run(30_000);
  expect(decommission(harness, 1).message).toMatch(/need 1000 MB, but the brokers that can take them have 800 MB/);
  harness.diskBytes.set(3, 2 * GB);
  harness.run(30_000);
  expect(decommission(harness, 1).error).toBe(Errors.NONE);
});

test('the first decommission of an upgraded cluster is checked against the disks too', () => {
  const harness = new BalancerHarness(2, { 'operations.version.enable': false });
  harness.assign('web', [1]);
  harness.diskBytes.set(2, GB);
  harness.upgrade({ 'operations.version.enable': true });
  harness.startAll(1, 2);
  harness.run(1_000);
  expect(decommission(harness, 1).message).toMatch(/the replicas need 1000 MB/);
});

test('a lost broker without replicas does not count toward the pause (O4)', () => {
  const harness = new BalancerHarness(3, { 'balancer.mode': 'heal' });
  harness.create('web', { numPartitions: 2 });
  for (const id of [1, 2]) {
    harness.kill(id);
    harness.start(id + 3);
    harness.run(15_000);
  }
  expect(harness.loads()).toEqual([0, 0, 2, 2, 2]);
  expect([1, 3].map((id) => harness.node(id)?.isLost)).toEqual([true, false]);
});

describe('a tiered partition', () => {
  /** Broker 4 has no object store. */
  function tiered(...replicas: number[]): BalancerHarness {
    const harness = new BalancerHarness(0);
    const features = supportedFeatures(harness.configuration);
    for (const id of [1, 2, 3]) harness.start(id, { features, hasObjectStore: true });
    const assignments = [{ partitionIndex: 0, brokerIds: replicas }];
    const configs = [{ name: 'remote.storage.enable', value: 'true' }];
    harness.create('web', { numPartitions: -1, replicationFactor: -1, assignments, configs });
    harness.assign('logs', [2, 3]);
    harness.start(4, { features });
    harness.run(1_000);
    return harness;
  }

  test('moves only to a broker with the object store', () => {
    const harness = tiered(1, 2);
    decommission(harness, 1);
    harness.run(3_000);
    // The brokers of the harness never hand over, so the move starts but does not complete.
    expect(harness.partition()).toMatchObject({ replicas: [3, 2, 1], adding: [3] });
    expect(harness.status.waits).toMatchObject([{ cause: 'handover', awaited: [1], isBlocked: false }]);
    harness.run(40_000);
    expect(harness.node(1)?.decommission).toMatchObject({
      isBlocked: true,
      waitsFor: expect.stringContaining('handed over'),
    });
  });

  test('names the missing store if there is no such broker', () => {
    const harness = tiered(1, 2, 3);
    expect(decommission(harness, 1).message).toMatch(/web-0.*without remote.log.storage.url: node 4/);
    harness.kill(1);
    harness.run(12_000);
    expect(harness.status.waits).toMatchObject([{ cause: 'no-store', awaited: [4], isBlocked: true }]);
  });
});

describe('a copy that makes no progress (O8)', () => {
  function stalling(brokers: number): BalancerHarness {
    const harness = new BalancerHarness(brokers, { 'balancer.move.stall.ms': MINUTE, 'balancer.moves.per.broker': 1 });
    harness.assign('web', [1]);
    harness.catchesUp = false;
    harness.run(1_000);
    return harness;
  }

  test('gets another target', () => {
    const harness = stalling(3);
    decommission(harness, 1);
    harness.run(58_000);
    expect(harness.partition().adding).toEqual([2]);
    harness.run(6_000);
    expect(harness.partition().adding).toEqual([3]);
  });

  test('keeps its target while it grows, however slowly', () => {
    const harness = stalling(3);
    decommission(harness, 1);
    harness.run(3 * MINUTE, () => harness.copiedBytes++);
    expect(harness.started).toBe(1);
  });

  test('frees its slot, blocks the decommission, and is retried after a restart of the target', () => {
    const harness = stalling(2);
    harness.assign('logs', [1]);
    harness.run(11_000);
    decommission(harness, 1);
    harness.run(65_000);
    expect([harness.partition().adding, harness.partition('logs').adding]).toEqual([[], [2]]);
    harness.catchesUp = true;
    harness.run(3_000);
    expect(harness.node(1)?.decommission).toMatchObject({
      isBlocked: true,
      waitsFor: expect.stringMatching(/^web-0 waits: .* broker 2 made no progress/),
    });
    harness.start(2, { after: 'clean' });
    harness.run(3_000);
    expect(harness.image.loadOf(1 as NodeId).replicas).toBe(0);
  });

  test('is retried once space has been freed on its target', () => {
    const harness = stalling(2);
    decommission(harness, 1);
    harness.run(2 * MINUTE);
    expect([harness.started, harness.partition().adding]).toEqual([1, []]);
    harness.catchesUp = true;
    harness.diskBytes.set(2, 2_000_000 * GB);
    harness.run(15_000);
    expect(harness.partition().replicas).toEqual([2]);
  });

  test("is only reported if it is an operator's", () => {
    const harness = stalling(3);
    harness.reassign([2]);
    decommission(harness, 1);
    harness.run(80_000);
    expect(harness.partition()).toMatchObject({ adding: [2], moveReason: 'none' });
    expect(harness.node(1)?.decommission?.waitsFor).toContain('moldau reassign cancel');
  });
});

test('a decommission is blocked by a partition whose only replica has lost its disk', () => {
  const harness = new BalancerHarness(2);
  harness.assign('web', [1]);
  harness.kill(1);
  harness.start(1, { after: 'new-disk' });
  harness.run(1_000);
  decommission(harness, 1);
  harness.run(2_000);
  expect(harness.node(1)?.decommission).toMatchObject({
    isBlocked: true,
    waitsFor: expect.stringMatching(/web-0.*moldau elect-leaders .*--unclean/),
  });
  expect(harness.controller.nodes.blockedDecommissions(harness.now)).toBe(1);
});
