import { Errors } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { ClusterHarness } from '../testing/cluster-harness.ts';
import { ControllerHarness, ids } from '../testing/controller-harness.ts';

/** Starts five brokers and assigns partition 0 of 'web' to the given ones. */
function cluster(...replicas: number[]): ControllerHarness {
  const harness = new ControllerHarness({ 'min.insync.replicas': 2 });
  harness.startAll(1, 2, 3, 4, 5);
  const assignments = [{ partitionIndex: 0, brokerIds: replicas }];
  harness.create('web', { numPartitions: -1, replicationFactor: -1, assignments });
  return harness;
}

const ongoing = (harness: ControllerHarness) =>
  harness.call('listPartitionReassignments', { timeoutMs: 1_000, topics: null }).topics[0]?.partitions[0];

describe('reassigning a partition', () => {
  test('the original replicas stay until all new ones are in sync', () => {
    const harness = cluster(1, 2, 3);
    expect(harness.reassign([4, 5, 3]).errorCode).toBe(Errors.NONE);
    expect(harness.partition()).toMatchObject({ replicas: ids(4, 5, 3, 1, 2), isr: ids(1, 2, 3), leader: 1 });
    expect(ongoing(harness)).toMatchObject({ addingReplicas: [4, 5], removingReplicas: [1, 2] });
    harness.propose([1, 2, 3, 4]);
    expect(harness.partition()).toMatchObject({ adding: ids(4, 5), leader: 1 });
    const { leaderEpoch } = harness.partition();
    harness.propose([1, 2, 3, 4, 5]);
    expect(harness.partition()).toMatchObject({ replicas: ids(4, 5, 3), adding: [], removing: [], leader: 4 });
    expect(new Set(harness.partition().isr)).toEqual(new Set(ids(3, 4, 5)));
    expect(harness.partition().leaderEpoch).toBe(leaderEpoch + 1);
    expect(ongoing(harness)).toBeUndefined();
  });

  test('it also waits for retained replicas that lag', () => {
    const harness = cluster(1, 2, 3);
    harness.propose([1, 3]);
    harness.reassign([1, 2, 4]);
    harness.propose([1, 3, 4]);
    expect(harness.partition().removing).toEqual(ids(3));
    harness.propose([1, 2, 3, 4]);
    expect(harness.partition()).toMatchObject({ replicas: ids(1, 2, 4), leader: 1, removing: [] });
  });

  test('raising the replication factor raises the minimum ISR only on completion', () => {
    const harness = cluster(1);
    expect(harness.reassign([1, 2, 3], 'web', 0, false).errorCode).toBe(Errors.INVALID_REPLICATION_FACTOR);
    harness.reassign([1, 2, 3]);
    const { partitionEpoch } = harness.partition();
    const result = harness.propose([1, 2, 3]);
    expect(harness.partition()).toMatchObject({ replicas: ids(1, 2, 3), adding: [], leader: 1 });
    // The completed reassignment raises the minimum ISR to two. The leader cannot propose until it has learned that.
    expect(result.partitionEpoch).toBe(partitionEpoch + 1);
    expect(harness.propose([1], { partitionEpoch: result.partitionEpoch }).error).toBe(Errors.INVALID_UPDATE_VERSION);
  });

  test('fewer replicas, or another order, take effect at once', () => {
    const harness = cluster(1, 2, 3);
    const { leaderEpoch } = harness.partition();
    harness.reassign([3, 2, 1]);
    expect(harness.partition()).toMatchObject({ replicas: ids(3, 2, 1), leader: 1, leaderEpoch });
    harness.reassign([3, 2]);
    expect(harness.partition()).toMatchObject({ replicas: ids(3, 2), isr: ids(2, 3), removing: [], leader: 3 });
    harness.reassign([2]);
    expect(harness.partition()).toMatchObject({ replicas: ids(2), isr: ids(2), leader: 2 });
  });

  test('removing a replica bumps the leader epoch, because it may return empty', () => {
    const harness = cluster(1, 2, 3);
    const { leaderEpoch } = harness.partition();
    harness.reassign([1, 2]);
    expect(harness.partition()).toMatchObject({ leader: 1, leaderEpoch: leaderEpoch + 1 });
    harness.reassign([1, 2, 3]);
    expect(harness.partition()).toMatchObject({ adding: ids(3), leaderEpoch: leaderEpoch + 1 });
  });

  test('a leader that missed the removal does not use the old offset of a re-added replica', () => {
    const simulated = new ClusterHarness();
    simulated.toggleReplica(3);
    simulated.check();
    simulated.learn(3, 100);
    simulated.toggleReplica(3);
    simulated.check();
    simulated.learn(1, 100);
    simulated.propose(3);
    simulated.deliver(0);
    simulated.check();
    simulated.settle(3);
    simulated.settle(3);
    expect(simulated.partition).toMatchObject({ adding: [], leader: 1 });
    expect(simulated.partition.isr).toHaveLength(3);
  });

  test('canceling restores the original replicas', () => {
    const harness = cluster(1, 2, 3);
    expect(harness.reassign(null).errorCode).toBe(Errors.NO_REASSIGNMENT_IN_PROGRESS);
    harness.reassign([1, 4, 5]);
    harness.propose([1, 2, 3, 4]);
    expect(harness.reassign(null).errorCode).toBe(Errors.NONE);
    expect(harness.partition()).toMatchObject({ replicas: ids(1, 2, 3), isr: ids(1, 2, 3), adding: [], removing: [] });
  });

  test('it cannot be canceled while a new replica holds records that the others lack', () => {
    const harness = cluster(1, 2, 3);
    harness.reassign([1, 4, 5]);
    harness.propose([1, 2, 3, 4]);
    harness.propose([1, 4]);
    expect(harness.reassign(null).errorCode).toBe(Errors.INVALID_REPLICA_ASSIGNMENT);
    harness.kill(1);
    harness.kill(4);
    expect(harness.partition()).toMatchObject({ leader: -1 });
    expect(harness.reassign(null).errorCode).toBe(Errors.INVALID_REPLICA_ASSIGNMENT);
  });

  test('a new target replaces the one in progress', () => {
    const harness = cluster(1, 2, 3);
    harness.reassign([1, 2, 4]);
    harness.reassign([1, 2, 5]);
    expect(harness.partition()).toMatchObject({ replicas: ids(1, 2, 5, 3), adding: ids(5), removing: ids(3) });
    harness.propose([1, 2, 3, 5]);
    expect(harness.partition().replicas).toEqual(ids(1, 2, 5));
  });

  test('it survives a controller failover and the loss of the leader', () => {
    const harness = cluster(1, 2, 3);
    harness.reassign([4, 5, 1]);
    harness.kill(1);
    harness.failOver();
    for (const id of [2, 3, 4, 5]) harness.heartbeat(id);
    expect(harness.partition()).toMatchObject({ leader: 2, adding: ids(4, 5) });
    harness.propose([2, 3, 4, 5]);
    expect(harness.partition().removing).toEqual(ids(2, 3)); // 1 is not back yet
    harness.start(1);
    harness.propose([1, 2, 3, 4, 5]);
    expect(harness.partition()).toMatchObject({ replicas: ids(4, 5, 1), leader: 4 });
  });

  test('unknown brokers, duplicates and an empty list are rejected', () => {
    const harness = cluster(1, 2, 3);
    expect([
      harness.reassign([]).errorCode,
      harness.reassign([1, 1]).errorCode,
      harness.reassign([1, 9]).errorCode,
    ]).toEqual(Array(3).fill(Errors.INVALID_REPLICA_ASSIGNMENT));
    expect(harness.partition().partitionEpoch).toBe(0);
  });
});
