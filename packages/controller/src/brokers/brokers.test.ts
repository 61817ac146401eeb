import { Errors, type NodeId, uuidToBytes } from '@moldau/core';
import { supportedFeatures } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { ControllerHarness, ids } from '../testing/controller-harness.ts';

const broker = (cluster: ControllerHarness, id: number) => cluster.image.brokers.get(id as NodeId);

describe('brokers', () => {
  test('the broker epoch is the registration offset, and the broker is unfenced once it has applied it', () => {
    const cluster = new ControllerHarness();
    const offset = cluster.image.endOffset;
    const epoch = cluster.register(1);
    expect(epoch).toBe(offset);
    expect(cluster.heartbeat(1, { metadataOffset: epoch })).toMatchObject({ caughtUp: false, fenced: true });
    expect(cluster.heartbeat(1, { metadataOffset: epoch + 1, wantFence: true })).toMatchObject({
      caughtUp: true,
      fenced: true,
    });
    expect(cluster.heartbeat(1, { metadataOffset: epoch + 1 })).toMatchObject({ caughtUp: true, fenced: false });
  });

  test('a heartbeat from a previous incarnation is rejected', () => {
    const cluster = new ControllerHarness();
    cluster.start(1);
    const previous = broker(cluster, 1)!.epoch;
    cluster.start(1);
    expect(cluster.heartbeat(1, { brokerEpoch: previous }).error).toBe(Errors.STALE_BROKER_EPOCH);
    expect(cluster.heartbeat(2).error).toBe(Errors.BROKER_ID_NOT_REGISTERED);
  });

  test('a second process with the same id is rejected while the first has a session', () => {
    const cluster = new ControllerHarness();
    cluster.start(1);
    const other = messages.peer.RegisterBrokerRequest.create({
      clusterId: 'Y2x1c3Rlci1pZC0xMjM0NQ',
      brokerId: 1,
      incarnationId: Buffer.alloc(16, 7),
      directoryId: Buffer.alloc(16, 8),
      features: [...supportedFeatures(cluster.configuration)],
    });
    const expectRejected = () =>
      expect(cluster.call('registerBroker', other).error).toBe(Errors.DUPLICATE_BROKER_REGISTRATION);
    expectRejected();
    cluster.call('heartbeatStreamBroke', { stream: 1 });
    expectRejected(); // The first process may still reconnect.
    cluster.heartbeat(1);
    cluster.failOver();
    expectRejected();
    cluster.heartbeat(1);
    cluster.kill(1);
    expect(cluster.call('registerBroker', other).error).toBe(Errors.NONE);
    expect(cluster.call('registerBroker', { ...other, clusterId: 'other' }).error).toBe(Errors.INCONSISTENT_CLUSTER_ID);
  });

  test('an expired session fences the broker, and a prompt reconnect does not', () => {
    const cluster = new ControllerHarness({ 'broker.session.timeout.ms': 3_000 });
    cluster.startAll(1, 2);
    cluster.call('heartbeatStreamBroke', { stream: 2 });
    cluster.advance(200);
    cluster.heartbeat(2);
    cluster.advance(2_799);
    expect(broker(cluster, 1)?.fenced).toBe(false);
    cluster.advance(1);
    expect([broker(cluster, 1)?.fenced, broker(cluster, 2)?.fenced]).toEqual([true, false]);
  });

  test('a new controller gives brokers one second to connect, then their whole session', () => {
    const cluster = new ControllerHarness();
    cluster.startAll(1, 2);
    cluster.failOver();
    cluster.heartbeat(1);
    cluster.advance(999);
    expect(broker(cluster, 2)?.fenced).toBe(false);
    cluster.advance(1);
    expect([broker(cluster, 1)?.fenced, broker(cluster, 2)?.fenced]).toEqual([false, true]);
  });

  test('a broker with an unreachable peer port stays fenced until the port is reachable', () => {
    const cluster = new ControllerHarness({ 'min.insync.replicas': 2 });
    cluster.startAll(1, 2, 3);
    cluster.create('web', { numPartitions: 3 });
    const heartbeatFor = (ms: number) => {
      for (let passed = 0; passed < ms; passed += 500) {
        cluster.advance(500);
        for (const id of [1, 2, 3]) cluster.heartbeat(id);
      }
    };
    cluster.unreachable.add(2);
    heartbeatFor(2_500);
    expect(broker(cluster, 2)?.fenced).toBe(false);
    heartbeatFor(500);
    expect(cluster.reports.at(-1)).toMatchObject({ message: 'broker fenced', fields: { broker: 2 } });
    for (const partition of [0, 1, 2]) {
      const { leader, isr } = cluster.partition('web', partition);
      expect([leader === 2, isr.toSorted()]).toEqual([false, ids(1, 3)]);
    }
    heartbeatFor(10_000);
    expect(cluster.heartbeat(2)).toMatchObject({ caughtUp: true, fenced: true });
    cluster.unreachable.clear();
    heartbeatFor(1_000);
    expect(broker(cluster, 2)?.fenced).toBe(false);
  });

  test('a new controller detects unreachable brokers by itself', () => {
    const cluster = new ControllerHarness();
    cluster.startAll(1, 2, 3);
    cluster.unreachable.add(2);
    cluster.failOver();
    for (let beats = 0; beats <= 6; beats++) {
      expect(broker(cluster, 2)?.fenced).toBe(false);
      for (const id of [1, 2, 3]) cluster.heartbeat(id);
      cluster.advance(500);
    }
    expect([1, 2, 3].map((id) => broker(cluster, id)?.fenced)).toEqual([false, true, false]);
  });

  test('a broker may shut down once it has left all ISRs and the other brokers know', () => {
    const cluster = new ControllerHarness({ 'min.insync.replicas': 2 });
    cluster.startAll(1, 2, 3);
    cluster.create('web', { numPartitions: 3 });
    const before = cluster.image.endOffset;
    expect(cluster.heartbeat(1, { wantShutDown: true }).shouldShutDown).toBe(false);
    for (const partition of [0, 1, 2]) {
      const { leader, isr } = cluster.partition('web', partition);
      expect([leader === 1, isr.includes(ids(1)[0]!), isr.length]).toEqual([false, false, 2]);
    }
    cluster.heartbeat(2);
    cluster.heartbeat(3, { metadataOffset: before });
    expect(cluster.heartbeat(1, { wantShutDown: true }).shouldShutDown).toBe(false);
    cluster.call('applied', { nodeId: 3 as NodeId, offset: cluster.image.endOffset });
    expect(broker(cluster, 1)).toMatchObject({ shuttingDown: true, fenced: false });
    expect(cluster.heartbeat(1, { wantShutDown: true }).shouldShutDown).toBe(true);
    // It is fenced at once, so that others can see which brokers are still shutting down.
    expect(broker(cluster, 1)?.fenced).toBe(true);
  });

  test('an unregistered broker that returns is in neither ISR nor ELR', () => {
    const cluster = new ControllerHarness();
    cluster.start(1);
    cluster.create('web', { replicationFactor: 1 });
    // The broker is running.
    expect(cluster.call('unregisterBroker', { brokerId: 1 }).errorCode).toBe(Errors.INVALID_REQUEST);
    cluster.kill(1);
    expect(cluster.call('unregisterBroker', { brokerId: 1 }).errorCode).toBe(Errors.NONE);
    expect(cluster.call('unregisterBroker', { brokerId: 1 }).errorCode).toBe(Errors.BROKER_ID_NOT_REGISTERED);
    cluster.start(1, { after: 'clean' });
    expect(cluster.partition()).toMatchObject({ leader: -1, isr: [], elr: [], lastKnownElr: ids(1) });
  });

  test('a corrupt replica leaves the ELR, and the other replicas on its disk stay', () => {
    const cluster = new ControllerHarness({ 'min.insync.replicas': 2 });
    cluster.startAll(1, 2);
    cluster.create('web', { numPartitions: 2, replicationFactor: 2 });
    cluster.kill(1);
    cluster.register(1, { after: 'clean', lost: [0] });
    expect(cluster.partition('web', 0)).toMatchObject({ elr: [], lastKnownElr: ids(1) });
    expect(cluster.partition('web', 1)).toMatchObject({ elr: ids(1), inDoubt: [] });
  });

  test('all corrupt replicas of one topic leave the ELR', () => {
    const cluster = new ControllerHarness({ 'min.insync.replicas': 2 });
    cluster.startAll(1, 2);
    cluster.create('web', { numPartitions: 3, replicationFactor: 2 });
    cluster.kill(1);
    cluster.register(1, { after: 'clean', lost: [0, 2] });
    expect([0, 1, 2].map((partition) => cluster.partition('web', partition).elr)).toEqual([[], ids(1), []]);
  });

  test('no block of producer ids is issued twice, even after a failover', () => {
    const cluster = new ControllerHarness();
    cluster.start(1);
    const allocate = () => {
      const { first, count } = cluster.call('allocateProducerIds', {
        brokerId: 1,
        brokerEpoch: broker(cluster, 1)!.epoch,
      });
      return [first, count];
    };
    const [first, count] = allocate();
    expect([first! >= 2 ** 40, count]).toEqual([true, 1_000]);
    cluster.failOver();
    expect(allocate()).toEqual([first! + 1_000, 1_000]);
    expect(cluster.call('allocateProducerIds', { brokerId: 1, brokerEpoch: 0 }).error).toBe(Errors.STALE_BROKER_EPOCH);
  });
});

describe('AlterPartition', () => {
  function cluster(): ControllerHarness {
    const harness = new ControllerHarness({ 'min.insync.replicas': 2 });
    harness.startAll(1, 2, 3);
    harness.create('web', {
      numPartitions: -1,
      replicationFactor: -1,
      assignments: [{ partitionIndex: 0, brokerIds: [1, 2, 3] }],
    });
    return harness;
  }

  test('an accepted proposal bumps the partition epoch even if the ISR is unchanged', () => {
    const harness = cluster();
    const { partitionEpoch, leaderEpoch } = harness.partition();
    const result = harness.propose([1, 2, 3]);
    expect(result).toMatchObject({ error: Errors.NONE, leader: 1, leaderEpoch, partitionEpoch: partitionEpoch + 1 });
    expect(harness.partition().partitionEpoch).toBe(partitionEpoch + 1);
  });

  test('a proposal without a partition epoch checks the leadership, and its response waits for a commit', () => {
    const harness = cluster();
    const before = harness.partition();
    const { endOffset } = harness.image;
    expect(harness.propose([], { partitionEpoch: -1 }).error).toBe(Errors.INVALID_UPDATE_VERSION);
    expect(harness.partition()).toBe(before);
    expect(harness.image.endOffset).toBe(endOffset + 1);
  });

  test('a stale or invalid proposal is rejected and changes nothing', () => {
    const harness = cluster();
    harness.kill(1);
    const state = harness.partition();
    const { leaderEpoch, partitionEpoch } = state;
    harness.register(3);
    const now = harness.partition();
    const errors = [
      harness.propose([2], { leaderEpoch: leaderEpoch - 1 }),
      harness.propose([2], { leaderEpoch: leaderEpoch + 1 }),
      harness.propose([2], { partitionEpoch }),
      harness.propose([2], { partitionEpoch: now.partitionEpoch + 1 }),
      harness.propose([3]),
      harness.propose([2, 2]),
      harness.propose([2, 9]),
      harness.propose([2, 1]),
      harness.propose([2, 3]),
      harness.propose([2], { topicId: uuidToBytes(state.topicId).fill(9) }),
    ].map(({ error }) => error);
    expect(errors).toEqual([
      Errors.FENCED_LEADER_EPOCH,
      Errors.NOT_CONTROLLER,
      Errors.INVALID_UPDATE_VERSION,
      Errors.NOT_CONTROLLER,
      Errors.INVALID_REQUEST,
      Errors.INVALID_REQUEST,
      Errors.INVALID_REQUEST,
      Errors.INELIGIBLE_REPLICA,
      Errors.INELIGIBLE_REPLICA,
      Errors.UNKNOWN_TOPIC_ID,
    ]);
    expect(harness.partition()).toBe(now);
  });

  test('a replica with a stale broker epoch cannot join the ISR', () => {
    const harness = cluster();
    const brokerEpoch = broker(harness, 3)!.epoch;
    harness.start(3);
    const isr = [
      { brokerId: 1, brokerEpoch: broker(harness, 1)!.epoch },
      { brokerId: 3, brokerEpoch },
    ];
    expect(harness.propose([], { isr }).error).toBe(Errors.INELIGIBLE_REPLICA);
  });
});
