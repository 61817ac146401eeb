import { Errors, type NodeId, uuidToBytes } from '@moldau/core';
import { messages } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { DrivenController, ids } from '../testing/driven-controller.ts';

const broker = (cluster: DrivenController, id: number) => cluster.image.brokers.get(id as NodeId);

describe('brokers', () => {
  test('an epoch is the offset of the registration, and a broker is used once it has applied that', () => {
    const cluster = new DrivenController();
    const offset = cluster.image.endOffset;
    const epoch = cluster.register(1);
    expect(epoch).toBe(offset);
    expect(cluster.beat(1, { metadataOffset: epoch })).toMatchObject({ caughtUp: false, fenced: true });
    expect(cluster.beat(1, { metadataOffset: epoch + 1, wantFence: true })).toMatchObject({
      caughtUp: true,
      fenced: true,
    });
    expect(cluster.beat(1, { metadataOffset: epoch + 1 })).toMatchObject({ caughtUp: true, fenced: false });
  });

  test('a former incarnation is refused', () => {
    const cluster = new DrivenController();
    cluster.start(1);
    const former = broker(cluster, 1)!.epoch;
    cluster.start(1);
    expect(cluster.beat(1, { brokerEpoch: former }).error).toBe(Errors.STALE_BROKER_EPOCH);
    expect(cluster.beat(2).error).toBe(Errors.BROKER_ID_NOT_REGISTERED);
  });

  test('a second process with the same id is refused while the first one speaks', () => {
    const cluster = new DrivenController();
    cluster.start(1);
    const other = messages.peer.RegisterBrokerRequest.create({
      clusterId: 'Y2x1c3Rlci1pZC0xMjM0NQ',
      brokerId: 1,
      incarnationId: Buffer.alloc(16, 7),
      directoryId: Buffer.alloc(16, 8),
    });
    const isRefused = () =>
      expect(cluster.call('registerBroker', other).error).toBe(Errors.DUPLICATE_BROKER_REGISTRATION);
    isRefused();
    cluster.call('heartbeatStreamBroke', { stream: 1 });
    isRefused(); // the first has not come back yet
    cluster.beat(1);
    cluster.failOver();
    isRefused();
    cluster.beat(1);
    cluster.kill(1);
    expect(cluster.call('registerBroker', other).error).toBe(Errors.NONE);
    expect(cluster.call('registerBroker', { ...other, clusterId: 'other' }).error).toBe(Errors.INCONSISTENT_CLUSTER_ID);
  });

  test('silence for the session timeout fences, a new stream in time does not', () => {
    const cluster = new DrivenController({ 'broker.session.timeout.ms': 3_000 });
    cluster.startAll(1, 2);
    cluster.call('heartbeatStreamBroke', { stream: 2 });
    cluster.pass(200);
    cluster.beat(2);
    cluster.pass(2_799);
    expect(broker(cluster, 1)?.fenced).toBe(false);
    cluster.pass(1);
    expect([broker(cluster, 1)?.fenced, broker(cluster, 2)?.fenced]).toEqual([true, false]);
  });

  test('a new controller gives brokers one second to connect, then their whole session', () => {
    const cluster = new DrivenController();
    cluster.startAll(1, 2);
    cluster.failOver();
    cluster.beat(1);
    cluster.pass(999);
    expect(broker(cluster, 2)?.fenced).toBe(false);
    cluster.pass(1);
    expect([broker(cluster, 1)?.fenced, broker(cluster, 2)?.fenced]).toEqual([false, true]);
  });

  test('a broker that beats but cannot be reached is as good as dead until it can be', () => {
    const cluster = new DrivenController({ 'min.insync.replicas': 2 });
    cluster.startAll(1, 2, 3);
    cluster.create('web', { numPartitions: 3 });
    const beatFor = (ms: number) => {
      for (let passed = 0; passed < ms; passed += 500) {
        cluster.pass(500);
        for (const id of [1, 2, 3]) cluster.beat(id);
      }
    };
    cluster.unreachable.add(2);
    beatFor(2_500);
    expect(broker(cluster, 2)?.fenced).toBe(false);
    beatFor(500);
    expect(cluster.reports.at(-1)).toMatchObject({ message: 'broker fenced', fields: { broker: 2 } });
    for (const partition of [0, 1, 2]) {
      const { leader, isr } = cluster.partition('web', partition);
      expect([leader === 2, isr.toSorted()]).toEqual([false, ids(1, 3)]);
    }
    beatFor(10_000);
    expect(cluster.beat(2)).toMatchObject({ caughtUp: true, fenced: true });
    cluster.unreachable.clear();
    beatFor(1_000);
    expect(broker(cluster, 2)?.fenced).toBe(false);
  });

  test('a new controller finds out by itself who cannot be reached', () => {
    const cluster = new DrivenController();
    cluster.startAll(1, 2, 3);
    cluster.unreachable.add(2);
    cluster.failOver();
    for (let beats = 0; beats <= 6; beats++) {
      expect(broker(cluster, 2)?.fenced).toBe(false);
      for (const id of [1, 2, 3]) cluster.beat(id);
      cluster.pass(500);
    }
    expect([1, 2, 3].map((id) => broker(cluster, id)?.fenced)).toEqual([false, true, false]);
  });

  test('a broker may stop once its leaderships and seats have moved and the others know', () => {
    const cluster = new DrivenController({ 'min.insync.replicas': 2 });
    cluster.startAll(1, 2, 3);
    cluster.create('web', { numPartitions: 3 });
    const before = cluster.image.endOffset;
    expect(cluster.beat(1, { wantShutDown: true }).shouldShutDown).toBe(false);
    for (const partition of [0, 1, 2]) {
      const { leader, isr } = cluster.partition('web', partition);
      expect([leader === 1, isr.includes(ids(1)[0]!), isr.length]).toEqual([false, false, 2]);
    }
    cluster.beat(2);
    cluster.beat(3, { metadataOffset: before });
    expect(cluster.beat(1, { wantShutDown: true }).shouldShutDown).toBe(false);
    cluster.call('applied', { nodeId: 3 as NodeId, offset: cluster.image.endOffset });
    expect(broker(cluster, 1)).toMatchObject({ shuttingDown: true, fenced: false });
    expect(cluster.beat(1, { wantShutDown: true }).shouldShutDown).toBe(true);
    expect(broker(cluster, 1)?.fenced).toBe(true); // at once, so that others see who still waits to leave
  });

  test('an unregistered broker that comes back has no seats', () => {
    const cluster = new DrivenController();
    cluster.start(1);
    cluster.create('web', { replicationFactor: 1 });
    expect(cluster.call('unregisterBroker', { brokerId: 1 }).errorCode).toBe(Errors.INVALID_REQUEST); // it runs
    cluster.kill(1);
    expect(cluster.call('unregisterBroker', { brokerId: 1 }).errorCode).toBe(Errors.NONE);
    expect(cluster.call('unregisterBroker', { brokerId: 1 }).errorCode).toBe(Errors.BROKER_ID_NOT_REGISTERED);
    cluster.start(1, { after: 'clean' });
    expect(cluster.partition()).toMatchObject({ leader: -1, isr: [], elr: [], lastKnownElr: ids(1) });
  });

  test('a copy damaged below its recovery point loses its seat, the others of that disk keep theirs', () => {
    const cluster = new DrivenController({ 'min.insync.replicas': 2 });
    cluster.startAll(1, 2);
    cluster.create('web', { numPartitions: 2, replicationFactor: 2 });
    cluster.kill(1);
    cluster.register(1, { after: 'clean', lost: [0] });
    expect(cluster.partition('web', 0)).toMatchObject({ elr: [], lastKnownElr: ids(1) });
    expect(cluster.partition('web', 1)).toMatchObject({ elr: ids(1), inDoubt: [] });
  });

  test('producer ids come in blocks that nobody gets twice, whoever is the controller', () => {
    const cluster = new DrivenController();
    cluster.start(1);
    const ask = () => {
      const { first, count } = cluster.call('allocateProducerIds', {
        brokerId: 1,
        brokerEpoch: broker(cluster, 1)!.epoch,
      });
      return [first, count];
    };
    expect(ask()).toEqual([0, 1_000]);
    cluster.failOver();
    expect(ask()).toEqual([1_000, 1_000]);
    expect(cluster.call('allocateProducerIds', { brokerId: 1, brokerEpoch: 0 }).error).toBe(Errors.STALE_BROKER_EPOCH);
  });
});

describe('proposals of a leader', () => {
  function cluster(): DrivenController {
    const driven = new DrivenController({ 'min.insync.replicas': 2 });
    driven.startAll(1, 2, 3);
    driven.create('web', {
      numPartitions: -1,
      replicationFactor: -1,
      assignments: [{ partitionIndex: 0, brokerIds: [1, 2, 3] }],
    });
    return driven;
  }

  test('an accepted one raises the partition epoch even if it changes nothing', () => {
    const driven = cluster();
    const { partitionEpoch, leaderEpoch } = driven.partition();
    const result = driven.propose([1, 2, 3]);
    expect(result).toMatchObject({ error: Errors.NONE, leader: 1, leaderEpoch, partitionEpoch: partitionEpoch + 1 });
    expect(driven.partition().partitionEpoch).toBe(partitionEpoch + 1);
  });

  test('one without a partition epoch checks the leadership, and its response waits for a commit', () => {
    const driven = cluster();
    const before = driven.partition();
    const { endOffset } = driven.image;
    expect(driven.propose([], { partitionEpoch: -1 }).error).toBe(Errors.INVALID_UPDATE_VERSION);
    expect(driven.partition()).toBe(before);
    expect(driven.image.endOffset).toBe(endOffset + 1);
  });

  test('one made on another state is refused and changes nothing', () => {
    const driven = cluster();
    driven.kill(1);
    const state = driven.partition();
    const { leaderEpoch, partitionEpoch } = state;
    driven.register(3);
    const now = driven.partition();
    const errors = [
      driven.propose([2], { leaderEpoch: leaderEpoch - 1 }),
      driven.propose([2], { leaderEpoch: leaderEpoch + 1 }),
      driven.propose([2], { partitionEpoch }),
      driven.propose([2], { partitionEpoch: now.partitionEpoch + 1 }),
      driven.propose([3]),
      driven.propose([2, 2]),
      driven.propose([2, 9]),
      driven.propose([2, 1]),
      driven.propose([2, 3]),
      driven.propose([2], { topicId: uuidToBytes(state.topicId).fill(9) }),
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
    expect(driven.partition()).toBe(now);
  });

  test('a member seen as a former incarnation is refused', () => {
    const driven = cluster();
    const brokerEpoch = broker(driven, 3)!.epoch;
    driven.start(3);
    const isr = [
      { brokerId: 1, brokerEpoch: broker(driven, 1)!.epoch },
      { brokerId: 3, brokerEpoch },
    ];
    expect(driven.propose([], { isr }).error).toBe(Errors.INELIGIBLE_REPLICA);
  });
});
