import { Errors } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { ControllerHarness, ids } from '../testing/controller-harness.ts';

function threeBrokers(): ControllerHarness {
  const cluster = new ControllerHarness({ 'min.insync.replicas': 2 });
  cluster.startAll(1, 2, 3);
  cluster.create('web', {
    numPartitions: -1,
    replicationFactor: -1,
    assignments: [{ partitionIndex: 0, brokerIds: [1, 2, 3] }],
  });
  return cluster;
}

describe('elections', () => {
  test('a dead leader is replaced from the ISR in assignment order, within 300 ms of its broken stream', () => {
    const cluster = threeBrokers();
    const { leaderEpoch } = cluster.partition();
    cluster.kill(1);
    expect(cluster.partition()).toMatchObject({ leader: 2, isr: ids(2, 3), elr: [], leaderEpoch: leaderEpoch + 1 });
    expect(cluster.image.brokers.get(ids(1)[0]!)?.fenced).toBe(true);
  });

  test('below the minimum ISR, replicas that leave the ISR enter the ELR, including the last one', () => {
    const cluster = threeBrokers();
    cluster.kill(1);
    cluster.kill(2);
    expect(cluster.partition()).toMatchObject({ leader: 3, isr: ids(3), elr: ids(2) });
    cluster.kill(3);
    expect(cluster.partition()).toMatchObject({ leader: -1, isr: [] });
    expect(new Set(cluster.partition().elr)).toEqual(new Set(ids(2, 3)));
  });

  test('after a controlled shutdown of all brokers, the first ELR member to return leads', () => {
    const cluster = threeBrokers();
    for (const id of [1, 2, 3]) cluster.stop(id);
    expect(cluster.partition().leader).toBe(-1);
    cluster.start(1, { after: 'clean' });
    expect(cluster.partition().leader).toBe(-1); // It left a large enough ISR, so it may lack records.
    cluster.start(2, { after: 'clean' });
    expect(cluster.partition()).toMatchObject({ leader: 2, isr: ids(2), elr: ids(3), inDoubt: [] });
  });

  test('a new incarnation gets a new leader epoch, even as the only replica', () => {
    const cluster = new ControllerHarness();
    cluster.start(1);
    cluster.create('web', { replicationFactor: 1 });
    const { leaderEpoch } = cluster.partition();
    cluster.register(1, { after: 'clean' });
    expect(cluster.partition()).toMatchObject({ leader: -1, leaderEpoch: leaderEpoch + 1 });
    cluster.heartbeat(1);
    expect(cluster.partition()).toMatchObject({ leader: 1, isr: ids(1), leaderEpoch: leaderEpoch + 2 });
  });

  test('an in-doubt replica never leads while the ELR has a trusted one, even a fenced one', () => {
    const cluster = threeBrokers();
    for (const id of [1, 2, 3]) cluster.kill(id);
    cluster.start(3, { after: 'crash' });
    cluster.advance(3_600_000);
    expect(cluster.partition()).toMatchObject({ leader: -1, inDoubt: ids(3) });
    cluster.start(2, { after: 'clean' });
    expect(cluster.partition()).toMatchObject({ leader: 2, isr: ids(2), elr: ids(3), inDoubt: ids(3) });
  });

  test('after all ELR members crashed, the controller waits for them and elects the longest flushed log', () => {
    const cluster = threeBrokers();
    for (const id of [1, 2, 3]) cluster.kill(id);
    cluster.start(2);
    cluster.reportLogEnd(2, 4, 900);
    expect(cluster.partition().leader).toBe(-1);
    cluster.start(3);
    cluster.reportLogEnd(2, 4, 900);
    expect(cluster.partition().leader).toBe(-1);
    cluster.reportLogEnd(3, 5, 100); // A later epoch beats a higher offset.
    expect(cluster.partition()).toMatchObject({ leader: 3, isr: ids(3), elr: ids(2), inDoubt: ids(2) });
    expect(cluster.reports.at(-1)?.message).toContain('longest log');
  });

  test.each([
    { longest: 2, reported: [2, 3] },
    { longest: 2, reported: [3, 2] },
    { longest: 3, reported: [2, 3] },
    { longest: 3, reported: [3, 2] },
  ])(
    'among logs that end in the same epoch the longest wins: $longest, report order $reported',
    ({ longest, reported }) => {
      const cluster = threeBrokers();
      for (const id of [1, 2, 3]) cluster.kill(id);
      cluster.startAll(2, 3);
      for (const id of reported) cluster.reportLogEnd(id, 5, id === longest ? 900 : 100);
      expect(cluster.partition().leader).toBe(longest);
    },
  );

  test('a log end from a previous incarnation, or sent to a previous controller, is ignored', () => {
    const cluster = threeBrokers();
    for (const id of [1, 2, 3]) cluster.kill(id);
    cluster.startAll(2, 3);
    cluster.reportLogEnd(2, 4, 900);
    cluster.start(2);
    cluster.reportLogEnd(3, 4, 100);
    expect(cluster.partition().leader).toBe(-1);
    cluster.failOver();
    cluster.reportLogEnd(2, 4, 50);
    expect(cluster.partition().leader).toBe(-1);
    cluster.reportLogEnd(3, 4, 100);
    expect(cluster.partition().leader).toBe(3);
  });

  test('a partition created with one broker running is led by it again after its crash', () => {
    const cluster = new ControllerHarness({ 'min.insync.replicas': 2 });
    cluster.startAll(1, 2, 3);
    cluster.kill(2);
    cluster.kill(3);
    const assignments = [{ partitionIndex: 0, brokerIds: [1, 2, 3] }];
    cluster.create('web', { numPartitions: -1, replicationFactor: -1, assignments });
    expect(cluster.partition()).toMatchObject({ leader: 1, isr: ids(1), elr: [] });
    cluster.kill(1);
    cluster.startAll(1, 2, 3);
    expect(cluster.partition()).toMatchObject({ leader: 1, isr: ids(1) });
  });

  test('with one ELR member lost and the other in doubt, only an operator can force an election', () => {
    const cluster = threeBrokers();
    for (const id of [1, 2, 3]) cluster.kill(id);
    cluster.start(2, { after: 'new-disk' });
    cluster.start(3);
    cluster.reportLogEnd(3, 4, 100);
    cluster.advance(3_600_000);
    expect(cluster.partition()).toMatchObject({ leader: -1, elr: ids(3), lastKnownElr: ids(2) });

    cluster.heartbeat(3);
    const request = { electionType: 1, topicPartitions: [{ topic: 'web', partitions: [0] }], timeoutMs: 1_000 };
    const { replicaElectionResults } = cluster.call('electLeaders', request);
    expect(replicaElectionResults[0]?.partitionResult[0]?.errorCode).toBe(Errors.NONE);
    expect(cluster.partition()).toMatchObject({ leader: 3, isr: ids(3) });
  });

  test('a replica is no longer in doubt once the leader adds it to the ISR', () => {
    const cluster = threeBrokers();
    cluster.kill(1);
    cluster.kill(2);
    cluster.start(2);
    expect(cluster.partition()).toMatchObject({ leader: 3, elr: ids(2), inDoubt: ids(2) });
    expect(cluster.propose([3, 2]).error).toBe(Errors.NONE);
    expect(cluster.partition()).toMatchObject({ isr: ids(3, 2), elr: [], inDoubt: [] });
  });

  test('an unclean election happens only if the topic allows it, and is logged', () => {
    const cluster = threeBrokers();
    cluster.propose([1]);
    cluster.propose([1, 2]);
    cluster.propose([1]);
    cluster.kill(1);
    expect(cluster.partition().leader).toBe(2); // It was in the ELR, so nothing is lost.
    cluster.kill(2);
    cluster.advance(600_000);
    expect(cluster.partition().leader).toBe(-1);
    cluster.start(3);
    const set = { name: 'unclean.leader.election.enable', configOperation: 0, value: ' true' };
    const resource = { resourceType: 2, resourceName: 'web', configs: [set] };
    cluster.call('incrementalAlterConfigs', { resources: [resource], validateOnly: false });
    cluster.advance(1);
    expect(cluster.partition()).toMatchObject({ leader: 3, isr: ids(3), elr: [], leaderRecoveryState: 'recovering' });
    expect(cluster.reports.at(-1)?.fields).toMatchObject({ topic: 'web', partition: 0, leader: 3 });
  });

  test('leadership returns to the in-sync preferred replica, on request and automatically', () => {
    const cluster = threeBrokers();
    const preferred = { electionType: 0, topicPartitions: null, timeoutMs: 1_000 };
    for (const back of ['request', 'time'] as const) {
      cluster.kill(1);
      cluster.start(1);
      cluster.propose([2, 3, 1]);
      expect(cluster.partition().leader).toBe(2);
      if (back === 'request') cluster.call('electLeaders', preferred);
      else for (let second = 0; second < 300; second++) keepAlive(cluster, 1_000);
      expect(cluster.partition().leader).toBe(1);
    }
  });

  test('an unknown election type fails the request, and only the partitions that it names', () => {
    const cluster = threeBrokers();
    const request = { electionType: 7, topicPartitions: null, timeoutMs: 1_000 };
    const invalid = { errorCode: Errors.INVALID_REQUEST };
    expect(cluster.call('electLeaders', request)).toMatchObject({ ...invalid, replicaElectionResults: [] });
    const named = cluster.call('electLeaders', { ...request, topicPartitions: [{ topic: 'web', partitions: [0] }] });
    expect(named).toMatchObject({ ...invalid, replicaElectionResults: [{ partitionResult: [invalid] }] });
  });

  test('a broker with a stalled disk gives up its leaderships and stays in the ISR', () => {
    const cluster = threeBrokers();
    cluster.heartbeat(1, { wantRelieved: true });
    expect(cluster.partition()).toMatchObject({ leader: 2, isr: ids(1, 2, 3) });
  });
});

function keepAlive(cluster: ControllerHarness, ms: number): void {
  for (const { id, fenced } of cluster.image.brokers.values()) if (!fenced) cluster.heartbeat(id);
  cluster.advance(ms);
}
