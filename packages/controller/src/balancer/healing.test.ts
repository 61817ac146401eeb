import { Errors, NO_LEADER, type NodeId } from '@moldau/core';
import { hasOperations, ResourceType } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { BalancerHarness, GB } from '../testing/balancer-harness.ts';

function withWeb(brokers: number, numPartitions = 24): BalancerHarness {
  const harness = new BalancerHarness(brokers, { 'min.insync.replicas': 2 });
  harness.create('web', { numPartitions });
  harness.run(1_000);
  return harness;
}

describe('a lost broker', () => {
  test('keeps its replicas until balancer.node.lost.ms has passed, and then loses them evenly', () => {
    const harness = withWeb(4);
    harness.kill(4);
    harness.run(9_000);
    expect(harness.started).toBe(0);
    expect(harness.status.waits).toMatchObject([{ cause: 'absent', brokers: [4], partitionCount: 18 }]);
    harness.run(10_000);
    expect([harness.loads(), harness.started]).toEqual([[24, 24, 24, 0], 18]);
    expect(harness.status.endedMoves).toHaveLength(18);
    expect(harness.status.endedMoves[0]).toMatchObject({ reason: 'lost', removing: [4], isComplete: true });
    expect(harness.image.brokers.has(4 as NodeId)).toBe(true);
  });

  test('is not lost if it returns in time, after a failover, or during maintenance (O4)', () => {
    const harness = withWeb(4);
    harness.kill(4);
    harness.run(8_000);
    harness.start(4);
    harness.run(8_000);
    harness.kill(4);
    harness.run(8_000);
    harness.failOver();
    harness.run(8_000);
    harness.setMaintenance(4, true);
    harness.run(30_000);
    expect(harness.status.waits).toMatchObject([{ cause: 'maintenance', brokers: [4] }]);
    harness.setMaintenance(4, false);
    harness.run(8_000);
    expect(harness.started).toBe(0);
    harness.run(4_000);
    expect(harness.started).toBeGreaterThan(0);
  });

  test('is not replaced while a third of the brokers is absent, but a decommission proceeds (O4)', () => {
    const harness = withWeb(6);
    harness.kill(5);
    harness.kill(6);
    harness.run(30_000);
    expect(harness.started).toBe(0);
    expect(harness.status.waits).toMatchObject([{ cause: 'paused', awaited: [5, 6], isBlocked: true }]);
    expect(harness.status.blockedPartitions).toBeGreaterThan(0);
    harness.setGoals(1, { decommissioning: true });
    harness.run(30_000);
    expect(harness.image.loadOf(1 as NodeId).replicas).toBe(0);
    expect(harness.image.loadOf(5 as NodeId).replicas).toBeGreaterThan(0);
  });

  test('is replaced in a pinned partition too, together with the other lost replica (O7, O8)', () => {
    const harness = new BalancerHarness(7);
    harness.assign('web', [1, 2, 3]);
    harness.kill(2);
    harness.run(3_000);
    harness.kill(3);
    harness.catchesUp = false;
    harness.run(12_000);
    expect(harness.partition()).toMatchObject({ adding: [4, 5], removing: [3, 2], moveReason: 'lost' });
    harness.catchesUp = true;
    harness.run(1_000);
    expect(harness.partition()).toMatchObject({ replicas: [1, 4, 5], moveReason: 'none', pinned: true });
  });

  test.each<[string, (harness: BalancerHarness) => void]>([
    ['no-broker', () => {}],
    ['mode', (harness) => harness.set('balancer.mode', 'off')],
    ['ineligible', (harness) => [harness.start(4), harness.setGoals(4, { drained: true })]],
    ['no-space', (harness) => [harness.diskBytes.set(4, GB), harness.start(4)]],
  ])('blocks healing with the cause %s', (cause, prepare) => {
    const harness = withWeb(3, 2);
    prepare(harness);
    harness.kill(3);
    harness.run(12_000);
    expect(harness.status).toMatchObject({ blockedPartitions: 2, moves: [] });
    expect(harness.status.waits).toMatchObject([{ reason: 'lost', cause, partitions: ['web-0', 'web-1'] }]);
  });

  test('is replaced without sizes if an operator allows that (O5)', () => {
    const harness = new BalancerHarness(4, { 'balancer.sizes.required': false });
    for (const id of harness.running) harness.silent.add(id);
    harness.create('web', { numPartitions: 4 });
    harness.kill(4);
    harness.run(15_000);
    expect(harness.loads()).toEqual([4, 4, 4, 0]);
  });
});

describe('slots', () => {
  const copies = (harness: BalancerHarness, side: 'source' | 'target') => {
    const ids = harness.moving.flatMap(({ leader, adding }) => adding.map((id) => (side === 'source' ? leader : id)));
    return Math.max(...[...Map.groupBy(ids, (id) => id).values()].map(({ length }) => length));
  };

  test('limit the copies from and to each broker, also after a failover', () => {
    const harness = withWeb(5, 60);
    harness.catchesUp = false;
    harness.kill(5);
    harness.run(12_000);
    harness.failOver();
    harness.run(12_000);
    expect([copies(harness, 'source'), copies(harness, 'target')]).toEqual([2, 2]);
    expect(harness.status.bytesLeft).toBe(36 * GB);
  });

  test('are not needed by 50 small partitions (O8)', () => {
    const harness = new BalancerHarness(4);
    harness.topicBytes.set('web', 1_000);
    harness.create('web', { numPartitions: 200 });
    harness.catchesUp = false;
    harness.kill(4);
    harness.run(12_000);
    expect(harness.moving.length).toBeGreaterThanOrEqual(50);
    expect(harness.moving.length).toBeLessThanOrEqual(56);
  });

  test('go to the partitions with the fewest live copies first', () => {
    const harness = new BalancerHarness(4, { 'balancer.moves.per.broker': 1 });
    harness.assign('web', [1, 2, 3], [1, 2, 3], [1, 2, 3]);
    harness.catchesUp = false;
    harness.kill(3);
    harness.catchUp(harness.partition('web', 2), [1]);
    harness.run(12_000);
    expect(harness.moving.map(({ partition }) => partition)).toEqual([2]);
  });

  test('are free once the copy is in sync, although the move cannot complete (O8)', () => {
    const harness = new BalancerHarness(4, { 'balancer.moves.per.broker': 1 });
    harness.assign('web', [1, 2, 3], [1, 2, 3]);
    harness.catchesUp = false;
    harness.kill(3);
    harness.run(12_000);
    harness.catchUp(harness.partition(), [1, 4]);
    harness.run(1_000);
    expect(harness.moving).toHaveLength(2);
    expect(harness.status.waits).toMatchObject([{ cause: 'out-of-sync', awaited: [2], partitions: ['web-0'] }]);
  });
});

describe('the target of a move', () => {
  function moving(): BalancerHarness {
    const harness = new BalancerHarness(5, { 'balancer.node.lost.ms': 900_000 });
    harness.assign('web', [1, 2]);
    harness.catchesUp = false;
    harness.setGoals(2, { decommissioning: true });
    harness.run(1_000);
    expect(harness.partition()).toMatchObject({ adding: [3], moveReason: 'decommission' });
    return harness;
  }

  test('is replaced after it has been fenced for 60 s (O8)', () => {
    const harness = moving();
    harness.kill(3);
    harness.run(58_000);
    expect(harness.partition().adding).toEqual([3]);
    harness.run(4_000);
    expect(harness.partition()).toMatchObject({ replicas: [1, 4, 2], adding: [4] });
    expect(harness.status.endedMoves).toMatchObject([{ adding: [3], isComplete: false }]);
  });

  test('is replaced when it is decommissioned itself', () => {
    const harness = moving();
    harness.setGoals(3, { decommissioning: true });
    harness.run(1_000);
    expect(harness.partition().replicas).toEqual([1, 4, 2]);
  });

  test("gives way to an operator's reassignment (O7)", () => {
    const harness = moving();
    harness.reassign([1, 5]);
    harness.run(5_000);
    expect(harness.partition()).toMatchObject({ replicas: [1, 5, 2], moveReason: 'none' });
  });

  test('is not elected automatically while it is an unfinished copy', () => {
    const harness = moving();
    harness.set('unclean.leader.election.enable', 'true');
    harness.kill(2);
    harness.kill(1);
    harness.run(5_000);
    expect(harness.partition().leader).toBe(NO_LEADER);
  });

  test('stays while it is one of too few copies, although it is down (O2)', () => {
    const harness = new BalancerHarness(7, { 'min.insync.replicas': 2, 'balancer.node.lost.ms': 900_000 });
    harness.assign('web', [1, 2, 3]);
    harness.catchesUp = false;
    harness.kill(3);
    harness.setGoals(3, { decommissioning: true });
    harness.run(1_000);
    harness.kill(2);
    harness.catchUp(harness.partition(), [1, 4]);
    harness.kill(4);
    harness.run(65_000);
    expect(harness.partition()).toMatchObject({ isr: [1], elr: [4], adding: [4] });
  });

  test('stays while the partition has no leader, because its part may be all that is left', () => {
    const harness = moving();
    for (const id of [3, 2, 1]) harness.kill(id);
    harness.run(65_000);
    expect(harness.partition()).toMatchObject({ leader: NO_LEADER, adding: [3] });
  });

  test('stays while it has the last copy (O2)', () => {
    const harness = new BalancerHarness(7);
    harness.assign('web', [1, 2, 3]);
    harness.catchesUp = false;
    harness.setGoals(3, { decommissioning: true });
    harness.run(1_000);
    harness.catchUp(harness.partition(), [1, 4]);
    harness.kill(1);
    harness.setGoals(4, { decommissioning: true });
    harness.run(2_000);
    expect(harness.partition()).toMatchObject({ leader: 4, isr: [4], adding: [4] });
    expect(harness.status.waits).toContainEqual(expect.objectContaining({ cause: 'last-copy', awaited: [4] }));
    harness.kill(4);
    harness.run(70_000);
    expect(harness.partition()).toMatchObject({ leader: NO_LEADER, elr: [4] });
  });
});

describe('a decommission', () => {
  test('that is canceled lets its moves complete, and reports their reason as past', () => {
    const harness = withWeb(4, 2);
    harness.catchesUp = false;
    const [id] = harness.partitions[0]!.replicas;
    const isPast = [true, false].map((decommissioning) => {
      harness.setGoals(id!, { decommissioning });
      harness.run(5_000);
      return harness.status.moves[0]!.isReasonPast;
    });
    expect(isPast).toEqual([false, true]);
  });

  test('moves the leaderships at once, and then the replicas, in every mode', () => {
    const harness = withWeb(4);
    harness.set('balancer.mode', 'off');
    harness.setGoals(4, { decommissioning: true });
    harness.advance(100);
    expect(harness.partitions.filter(({ leader }) => leader === 4)).toEqual([]);
    harness.run(10_000);
    expect(harness.partitions.filter(({ replicas }) => replicas.includes(4 as NodeId))).toEqual([]);
  });

  function lastCopyOnOne(...replicas: number[]): BalancerHarness {
    const harness = new BalancerHarness(5);
    harness.assign('web', replicas);
    harness.catchesUp = false;
    harness.catchUp(harness.partition(), [1]);
    harness.kill(1);
    harness.setGoals(1, { decommissioning: true });
    harness.run(20_000);
    harness.catchesUp = true;
    return harness;
  }

  test('waits for a dead broker that has the last copy, and names the partition (O2)', () => {
    const harness = lastCopyOnOne(1, 2);
    harness.reportLogEnd(2, 0, 5);
    harness.run(5_000);
    expect(harness.partition()).toMatchObject({ replicas: [1, 2], leader: NO_LEADER, elr: [1] });
    expect(harness.status.waits).toMatchObject([{ cause: 'no-leader', awaited: [1], partitions: ['web-0'] }]);
  });

  test('elects the longest remaining log once the loss is accepted', () => {
    const harness = lastCopyOnOne(1, 2, 3);
    harness.acceptLoss(1);
    harness.reportLogEnd(2, 0, 5);
    harness.run(2_000);
    expect(harness.partition().leader).toBe(NO_LEADER);
    harness.reportLogEnd(3, 0, 9);
    harness.run(5_000);
    expect(harness.partition()).toMatchObject({ replicas: [4, 2, 3], leader: 3 });
    const elections = harness.reports.filter(({ isUnclean }) => isUnclean);
    expect(elections).toMatchObject([{ fields: { newEnd: 9 } }]);
    expect(elections[0]!.fields).not.toHaveProperty('recordsGivenUp'); // The controller lacks the lost log's end.
  });

  test('proceeds for a broker that was unregistered, also in the mode off and with data loss', () => {
    const harness = new BalancerHarness(4, { 'balancer.mode': 'off' });
    harness.assign('web', [1]);
    harness.assign('logs', [1, 2]);
    harness.kill(1);
    harness.call('unregisterBroker', { brokerId: 1 });
    harness.acceptLoss(1);
    harness.run(5_000, () => {
      for (const id of harness.running) harness.reportLogEnd(id, -1, 0);
    });
    expect(harness.image.loadOf(1 as NodeId).replicas).toBe(0);
  });

  test('does not give up the records of another broker that is down', () => {
    const harness = lastCopyOnOne(1, 2);
    harness.kill(2);
    harness.acceptLoss(1);
    harness.run(30_000);
    expect(harness.partition()).toMatchObject({ replicas: [1, 2], leader: NO_LEADER });
    expect(harness.status.waits).toMatchObject([{ cause: 'no-leader', awaited: [2], isBlocked: true }]);
  });

  test('gives a partition without another replica an empty one once the loss is accepted', () => {
    const harness = lastCopyOnOne(1);
    harness.acceptLoss(1);
    harness.run(1_000);
    harness.reportLogEnd(2, -1, 0);
    harness.run(3_000);
    expect(harness.partition()).toMatchObject({ replicas: [2], leader: 2, elr: [], lastKnownElr: [] });
  });
});

describe('priority 2', () => {
  test('raises topics to balancer.min.replication.factor, except pinned ones', () => {
    const harness = new BalancerHarness(1, { 'balancer.mode': 'heal' });
    harness.create('web', { numPartitions: 6, replicationFactor: 1 });
    harness.assign('manual', [1]);
    harness.set('balancer.min.replication.factor', 3);
    harness.run(1_000);
    expect(harness.status.waits).toMatchObject([{ reason: 'replication-factor', cause: 'no-broker' }]);
    harness.startAll(2, 3);
    harness.run(10_000);
    expect(harness.loads()).toEqual([7, 6, 6]);
  });

  test.each([
    [{}, 3],
    [{ 'offsets.topic.replication.factor': 1 }, 1],
  ])('raises an internal topic with the third broker, unless its setting is given: %j', (settings, replicas) => {
    const harness = new BalancerHarness(2, settings);
    harness.create('__consumer_offsets', { replicationFactor: 1 });
    harness.run(2_000);
    expect(harness.started).toBe(0);
    harness.start(3);
    harness.run(2_000);
    expect(harness.partition('__consumer_offsets').replicas).toHaveLength(replicas);
  });

  test.each([
    [{}, '2'],
    [{ 'transaction.state.log.min.isr': 1 }, '1'],
  ])('raises min.insync.replicas of __transaction_state once, with its replicas: %j', (settings, minimum) => {
    const name = '__transaction_state';
    const harness = new BalancerHarness(2, settings);
    const configs = [{ name: 'min.insync.replicas', value: '1' }];
    harness.create(name, { numPartitions: 4, replicationFactor: 1, configs });
    const current = () => harness.image.configs.of(ResourceType.TOPIC, name).get('min.insync.replicas');
    harness.run(2_000);
    expect(current()).toBe('1');
    harness.start(3);
    harness.run(10_000);
    expect([current(), harness.loads()]).toEqual([minimum, [4, 4, 4]]);
    const resources = [{ resourceType: ResourceType.TOPIC, resourceName: name, configs }];
    harness.call('alterConfigs', { resources, validateOnly: false });
    harness.run(15_000);
    expect(current()).toBe('1');
  });

  test('separates replicas that share a rack when another rack appears', () => {
    const harness = new BalancerHarness(2, { 'balancer.mode': 'heal' }, ['a', 'a']);
    harness.create('web', { numPartitions: 4, replicationFactor: 2 });
    harness.start(3, { rack: 'b' });
    harness.run(10_000);
    expect([harness.loads(), harness.started]).toEqual([[2, 2, 4], 4]);
  });
});

describe('a balancer setting', () => {
  test('is rejected without the switch, which the error names', () => {
    const harness = new BalancerHarness(1, { 'operations.version.enable': false });
    expect(harness.set('balancer.rate', 1_000)).toMatchObject({
      errorCode: Errors.INVALID_REQUEST,
      errorMessage: expect.stringContaining('operations.version.enable'),
    });
  });

  test.each([
    ['balancer.rate', 1_000, 'heal'],
    ['balancer.mode', 'full', 'full'],
  ])('%s=%s raises the level of an upgraded cluster, whose mode is then %s', (name, value, mode) => {
    const harness = new BalancerHarness(1, { 'operations.version.enable': false });
    harness.create('web', { replicationFactor: 1 });
    harness.upgrade({ 'operations.version.enable': true });
    harness.start(1);
    expect(hasOperations(harness.image)).toBe(false);
    harness.set(name, value);
    expect([hasOperations(harness.image), harness.status.mode]).toEqual([true, mode]);
  });
});
