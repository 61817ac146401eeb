import { Errors } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { DrivenController, ids } from '../testing/driven-controller.ts';
import { TrialCluster } from '../testing/trial-cluster.ts';

/** Five brokers; partition 0 of 'web' on the given ones. */
function cluster(...replicas: number[]): DrivenController {
  const driven = new DrivenController({ 'min.insync.replicas': 2 });
  driven.startAll(1, 2, 3, 4, 5);
  const assignments = [{ partitionIndex: 0, brokerIds: replicas }];
  driven.create('web', { numPartitions: -1, replicationFactor: -1, assignments });
  return driven;
}

function move(driven: DrivenController, replicas: number[] | null, allowReplicationFactorChange = true) {
  const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, replicas }] }];
  const request = { timeoutMs: 1_000, allowReplicationFactorChange, topics };
  const [topic] = driven.call('alterPartitionReassignments', request).responses;
  return topic!.partitions[0]!.errorCode;
}

const moving = (driven: DrivenController) =>
  driven.call('listPartitionReassignments', { timeoutMs: 1_000, topics: null }).topics[0]?.partitions[0];

describe('moving a partition', () => {
  test('the former replicas stay until all new ones are in sync', () => {
    const driven = cluster(1, 2, 3);
    expect(move(driven, [4, 5, 3])).toBe(Errors.NONE);
    expect(driven.partition()).toMatchObject({ replicas: ids(4, 5, 3, 1, 2), isr: ids(1, 2, 3), leader: 1 });
    expect(moving(driven)).toMatchObject({ addingReplicas: [4, 5], removingReplicas: [1, 2] });
    driven.propose([1, 2, 3, 4]);
    expect(driven.partition()).toMatchObject({ adding: ids(4, 5), leader: 1 });
    const { leaderEpoch } = driven.partition();
    driven.propose([1, 2, 3, 4, 5]);
    expect(driven.partition()).toMatchObject({ replicas: ids(4, 5, 3), adding: [], removing: [], leader: 4 });
    expect(new Set(driven.partition().isr)).toEqual(new Set(ids(3, 4, 5)));
    expect(driven.partition().leaderEpoch).toBe(leaderEpoch + 1);
    expect(moving(driven)).toBeUndefined();
  });

  test('it waits also for those that stay, if they lag', () => {
    const driven = cluster(1, 2, 3);
    driven.propose([1, 3]);
    move(driven, [1, 2, 4]);
    driven.propose([1, 3, 4]);
    expect(driven.partition().removing).toEqual(ids(3));
    driven.propose([1, 2, 3, 4]);
    expect(driven.partition()).toMatchObject({ replicas: ids(1, 2, 4), leader: 1, removing: [] });
  });

  test('more replicas: nobody has to wait for the new ones before they are complete', () => {
    const driven = cluster(1);
    expect(move(driven, [1, 2, 3], false)).toBe(Errors.INVALID_REPLICATION_FACTOR);
    move(driven, [1, 2, 3]);
    const { partitionEpoch } = driven.partition();
    const answer = driven.propose([1, 2, 3]);
    expect(driven.partition()).toMatchObject({ replicas: ids(1, 2, 3), adding: [], leader: 1 });
    // With the end of the move two replicas are needed; the leader proposes nothing before it knows that.
    expect(answer.partitionEpoch).toBe(partitionEpoch + 1);
    expect(driven.propose([1], { partitionEpoch: answer.partitionEpoch }).error).toBe(Errors.INVALID_UPDATE_VERSION);
  });

  test('fewer replicas, or another order, take effect at once', () => {
    const driven = cluster(1, 2, 3);
    const { leaderEpoch } = driven.partition();
    move(driven, [3, 2, 1]);
    expect(driven.partition()).toMatchObject({ replicas: ids(3, 2, 1), leader: 1, leaderEpoch });
    move(driven, [3, 2]);
    expect(driven.partition()).toMatchObject({ replicas: ids(3, 2), isr: ids(2, 3), removing: [], leader: 3 });
    move(driven, [2]);
    expect(driven.partition()).toMatchObject({ replicas: ids(2), isr: ids(2), leader: 2 });
  });

  test('a replica that leaves ends the leader epoch, for it may come back empty', () => {
    const driven = cluster(1, 2, 3);
    const { leaderEpoch } = driven.partition();
    move(driven, [1, 2]);
    expect(driven.partition()).toMatchObject({ leader: 1, leaderEpoch: leaderEpoch + 1 });
    move(driven, [1, 2, 3]);
    expect(driven.partition()).toMatchObject({ adding: ids(3), leaderEpoch: leaderEpoch + 1 });
  });

  test('a leader that slept through it does not count a returned replica by what it once had', () => {
    const trial = new TrialCluster();
    trial.move(3);
    trial.check();
    trial.learn(3, 100);
    trial.move(3);
    trial.check();
    trial.learn(1, 100);
    trial.propose(3);
    trial.deliver(0);
    trial.check();
    trial.rest(3);
    trial.rest(3);
    expect(trial.partition).toMatchObject({ adding: [], leader: 1 });
    expect(trial.partition.isr).toHaveLength(3);
  });

  test('cancelled, it leaves the former replicas', () => {
    const driven = cluster(1, 2, 3);
    expect(move(driven, null)).toBe(Errors.NO_REASSIGNMENT_IN_PROGRESS);
    move(driven, [1, 4, 5]);
    driven.propose([1, 2, 3, 4]);
    expect(move(driven, null)).toBe(Errors.NONE);
    expect(driven.partition()).toMatchObject({ replicas: ids(1, 2, 3), isr: ids(1, 2, 3), adding: [], removing: [] });
  });

  test('a new replica that holds what others lack cannot be called off', () => {
    const driven = cluster(1, 2, 3);
    move(driven, [1, 4, 5]);
    driven.propose([1, 2, 3, 4]);
    driven.propose([1, 4]);
    expect(move(driven, null)).toBe(Errors.INVALID_REPLICA_ASSIGNMENT);
    driven.kill(1);
    driven.kill(4);
    expect(driven.partition()).toMatchObject({ leader: -1 });
    expect(move(driven, null)).toBe(Errors.INVALID_REPLICA_ASSIGNMENT);
  });

  test('another target takes the place of the first', () => {
    const driven = cluster(1, 2, 3);
    move(driven, [1, 2, 4]);
    move(driven, [1, 2, 5]);
    expect(driven.partition()).toMatchObject({ replicas: ids(1, 2, 5, 3), adding: ids(5), removing: ids(3) });
    driven.propose([1, 2, 3, 5]);
    expect(driven.partition().replicas).toEqual(ids(1, 2, 5));
  });

  test('a move survives the controller and the loss of its leader', () => {
    const driven = cluster(1, 2, 3);
    move(driven, [4, 5, 1]);
    driven.kill(1);
    driven.failOver();
    for (const id of [2, 3, 4, 5]) driven.beat(id);
    expect(driven.partition()).toMatchObject({ leader: 2, adding: ids(4, 5) });
    driven.propose([2, 3, 4, 5]);
    expect(driven.partition().removing).toEqual(ids(2, 3)); // 1 is not back yet
    driven.start(1);
    driven.propose([1, 2, 3, 4, 5]);
    expect(driven.partition()).toMatchObject({ replicas: ids(4, 5, 1), leader: 4 });
  });

  test('brokers that do not exist, none, or one twice are refused', () => {
    const driven = cluster(1, 2, 3);
    expect([move(driven, []), move(driven, [1, 1]), move(driven, [1, 9])]).toEqual(
      Array(3).fill(Errors.INVALID_REPLICA_ASSIGNMENT),
    );
    expect(driven.partition().partitionEpoch).toBe(0);
  });
});
