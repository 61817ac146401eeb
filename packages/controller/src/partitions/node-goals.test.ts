import { Errors, type NodeId, type Offset, type Timestamp } from '@moldau/core';
import { changeGoals, type NodeGoals } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { ControllerHarness } from '../testing/controller-harness.ts';

function cluster(isEnabled = true): ControllerHarness {
  const harness = new ControllerHarness({ 'operations.version.enable': isEnabled });
  harness.startAll(1, 2, 3, 4);
  return harness;
}

function setGoals(harness: ControllerHarness, id: number, goals: Partial<NodeGoals>): void {
  const { endOffset: offset, lastEpoch: epoch } = harness.image;
  harness.controller.replay(changeGoals(harness.image, id as NodeId, goals), { offset, epoch });
}

function assign(harness: ControllerHarness, brokerIds: number[]) {
  const assignments = [{ partitionIndex: 0, brokerIds }];
  return harness.create('web', { numPartitions: -1, replicationFactor: -1, assignments });
}

function electUnclean(harness: ControllerHarness): void {
  harness.call('electLeaders', { electionType: 1, topicPartitions: null, timeoutMs: 1_000 });
}

describe('a broker that may stop at any moment (O10)', () => {
  function withGrants(...ids: number[]): ControllerHarness {
    const harness = cluster();
    const grant = { granted: true, requestedAt: 0 as Offset, durationMs: 60_000, expiresAt: 60_000 as Timestamp };
    for (const id of ids) setGoals(harness, id, { maintenance: { ...grant, restartOf: undefined } });
    return harness;
  }
  const loads = ({ image }: ControllerHarness) => [1, 2, 3, 4].map((id) => image.loadOf(id as NodeId));

  test.each([
    [2, [0, 0, 8, 8]],
    [3, [4, 4, 8, 8]],
  ])('gets new replicas only if the others are too few for %i, and leads none', (replicationFactor, replicas) => {
    const harness = withGrants(1, 2);
    harness.create('web', { numPartitions: 8, replicationFactor });
    expect(loads(harness)).toMatchObject(
      replicas.map((replicas, index) => ({ replicas, preferred: index < 2 ? 0 : 4 })),
    );
  });

  test('is chosen before a broker that is down', () => {
    const harness = withGrants(3, 4);
    harness.kill(1);
    harness.kill(2);
    harness.create('web', { numPartitions: 4, replicationFactor: 1 });
    expect(loads(harness).map(({ replicas }) => replicas)).toEqual([0, 0, 2, 2]);
  });
});

describe('a cordoned broker (O1)', () => {
  test('gets no replica of a new topic, and does not count toward its replication factor', () => {
    const harness = cluster();
    setGoals(harness, 4, { decommissioning: true });
    harness.create('web', { numPartitions: 8 });
    expect([1, 2, 3, 4].map((id) => harness.image.loadOf(id as NodeId).replicas)).toEqual([8, 8, 8, 0]);
    expect(harness.create('wide', { replicationFactor: 4 })).toMatchObject({
      errorCode: Errors.INVALID_REPLICATION_FACTOR,
      errorMessage: expect.stringContaining('moldau node recommission 4'),
    });
  });

  test('is rejected in an explicit assignment, unless it already has the replica', () => {
    const harness = cluster();
    setGoals(harness, 4, { decommissioning: true });
    expect(assign(harness, [1, 4]).errorCode).toBe(Errors.INVALID_REPLICA_ASSIGNMENT);
    assign(harness, [1, 3]);
    expect(harness.reassign([1, 4]).errorMessage).toContain('broker 4 is being decommissioned');
    setGoals(harness, 3, { decommissioning: true });
    expect(harness.reassign([2, 3]).errorCode).toBe(Errors.NONE);
  });
});

test('a broker in maintenance is elected only if no other replica can be', () => {
  const harness = cluster();
  assign(harness, [1, 2, 3]);
  const grant = { requestedAt: 0 as Offset, durationMs: 60_000, expiresAt: 60_000 as Timestamp, restartOf: undefined };
  setGoals(harness, 2, { maintenance: { granted: true, ...grant } });
  harness.kill(1);
  expect(harness.partition().leader).toBe(3);
  harness.kill(3);
  expect(harness.partition().leader).toBe(2);
});

test.each([true, false])('an explicit assignment pins a partition only at level 1 (O7): %s', (isEnabled) => {
  const harness = cluster(isEnabled);
  harness.create('web');
  expect(harness.partition().pinned).toBe(false);
  harness.reassign([4, 3, 2]);
  const assignments = [{ partitionIndex: 0, brokerIds: [1] }];
  harness.create('manual', { numPartitions: -1, replicationFactor: -1, assignments });
  expect([harness.partition().pinned, harness.partition('manual').pinned]).toEqual([isEnabled, isEnabled]);
});

describe('an unclean election during a reassignment', () => {
  function leaderless(isEnabled: boolean): ControllerHarness {
    const harness = cluster(isEnabled);
    assign(harness, [1, 2]);
    harness.propose([1]);
    harness.reassign([3, 4]);
    harness.kill(1);
    return harness;
  }

  test('prefers an original replica to one that is being added', () => {
    const harness = leaderless(false);
    electUnclean(harness);
    expect(harness.partition().leader).toBe(2);
  });

  test('elects the longest log once all log ends are known', () => {
    const harness = leaderless(true);
    harness.reportLogEnd(2, 0, 10);
    harness.reportLogEnd(3, -1, 0);
    harness.reportLogEnd(4, 0, 90);
    electUnclean(harness);
    expect(harness.partition()).toMatchObject({ leader: 4, leaderRecoveryState: 'recovering' });
  });
});
