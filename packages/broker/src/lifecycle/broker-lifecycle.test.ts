import { Errors, type NodeId, type TopicId, uuidFromBytes, uuidToBytes } from '@moldau/core';
import { changeToRecord } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { BrokerCluster, LAST_EPOCH } from '../testing/broker-cluster.ts';
import { produceRequest } from '../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const OTHER = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
type Heartbeat = messages.peer.HeartbeatRequest;

/** Records every heartbeat without changing the responses. */
function listenTo(cluster: BrokerCluster): Heartbeat[] {
  const beats: Heartbeat[] = [];
  const respond = cluster.heartbeat;
  cluster.heartbeat = (beat) => {
    beats.push(beat);
    return respond(beat);
  };
  return beats;
}

describe('BrokerLifecycle', () => {
  test('a clean shutdown before registration records the previous broker epoch', () => {
    const cluster = new BrokerCluster({ brokers: 0 });
    cluster.hasController = false;
    const { lifecycle } = cluster.add(1).broker;
    expect(lifecycle.cleanShutdownEpoch).toBe(LAST_EPOCH);
    cluster.hasController = true;
    cluster.run(200);
    expect(lifecycle.cleanShutdownEpoch).toBe(lifecycle.brokerEpoch);
  });

  test('registers, and becomes active once its metadata contains the registration', () => {
    const cluster = new BrokerCluster();
    const { broker } = cluster.broker();
    expect(broker.state).toBe('active');
    expect(cluster.controller.image.brokers.get(1 as NodeId)).toMatchObject({
      epoch: broker.lifecycle.brokerEpoch,
      fenced: false,
    });
  });

  test('sends one heartbeat per interval', () => {
    const cluster = new BrokerCluster({ configuration: { 'broker.heartbeat.interval.ms': 100 } });
    const beats = listenTo(cluster);
    cluster.run(1000);
    expect(beats).toHaveLength(10);
  });

  test('retries when its registration is rejected', () => {
    const cluster = new BrokerCluster({ brokers: 0 });
    const accept = cluster.register;
    let rejections = 0;
    cluster.register = (request) => {
      if (rejections === 3) return accept(request);
      rejections++;
      return messages.peer.RegisterBrokerResponse.create({ error: Errors.DUPLICATE_BROKER_REGISTRATION });
    };
    const { broker } = cluster.add(1);
    cluster.run(50);
    expect(broker.state).toBe('registering');
    cluster.run(1000);
    expect([rejections, broker.state]).toEqual([3, 'active']);
  });

  test('waits for a controller, and reconnects to the next one', () => {
    const cluster = new BrokerCluster({ brokers: 0 });
    cluster.hasController = false;
    const { broker } = cluster.add(1);
    cluster.run(10_000);
    expect(broker.state).toBe('registering');
    cluster.hasController = true;
    cluster.run(300);
    expect(broker.state).toBe('active');
  });

  test('registers again when the controller no longer knows this incarnation, and leads again', () => {
    const cluster = new BrokerCluster();
    cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
    const { broker } = cluster.broker();
    const previous = broker.lifecycle.brokerEpoch;
    cluster.controller.register(1, [], true); // another broker with this id
    cluster.run(1000);
    expect(broker.lifecycle.brokerEpoch).toBeGreaterThan(previous + 1);
    expect(broker.state).toBe('active');
    expect(cluster.controller.image.partition(WEB, 0)!.leader).toBe(-1);
    cluster.elect(WEB, 0, 1);
    const { responses } = cluster
      .broker()
      .connect()
      .call('produce', produceRequest(WEB, ['a']));
    expect(responses[0]!.partitionResponses[0]!.errorCode).toBe(Errors.NONE);
  });

  test('removes only a corrupt replica from the ISR, and replicates it again', () => {
    const cluster = new BrokerCluster({ brokers: 2 });
    cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2] });
    cluster
      .broker(1)
      .connect()
      .call('produce', produceRequest(WEB, ['a', 'b']));
    const lost: unknown[] = [];
    const registered = () => cluster.controller.image.brokers.get(1 as NodeId)?.epoch;
    const accept = cluster.register;
    cluster.register = (request) => {
      lost.push(request.corrupt.map(({ topicId, partitions }) => [uuidFromBytes(topicId), partitions]));
      // The broker has not restarted, so its other replicas are not in doubt (P14).
      if (request.corrupt.length === 0) return accept(request);
      expect(request.previousBrokerEpoch).toBe(registered());
      cluster.controller.publish(
        changeToRecord(cluster.controller.image.partition(WEB, 0)!, { leader: 2 as NodeId, isr: [2 as NodeId] }),
      );
      return accept(request);
    };
    const damaged = cluster.broker(1).log(WEB);
    const queued: (() => void)[] = [];
    const error = { code: 'EBADMSG', message: 'the batch at offset 0 is damaged' };
    damaged.owner.requestQuarantine?.(damaged, () => queued.push(() => damaged.owner.onFailed?.(damaged, error)));
    expect(queued).toEqual([]);
    cluster.run(100);
    queued[0]!();
    cluster.run(1000);
    const copy = cluster.broker(1).log(WEB);
    expect(copy).not.toBe(damaged);
    expect(copy.endOffset).toBe(2);
    expect(cluster.controller.image.partition(WEB, 0)).toMatchObject({ leader: 2, isr: [2, 1] });
    cluster.controller.register(1, [], true); // another broker with this id
    cluster.run(1000);
    expect(lost).toEqual([[[WEB, [0]]], []]); // reported once, because the new copy is valid
  });

  test('reopens a broken heartbeat stream before the controller fences it', () => {
    const cluster = new BrokerCluster({ configuration: { 'broker.heartbeat.interval.ms': 5000 } });
    const { node } = cluster.broker();
    const beats = listenTo(cluster);
    cluster.world.cut(node, cluster.controller.node);
    cluster.world.heal();
    cluster.run(200);
    expect(beats.length).toBeGreaterThan(0);
  });

  test('finds a new controller soon after there is one', () => {
    const cluster = new BrokerCluster({ configuration: { 'broker.heartbeat.interval.ms': 5000 } });
    const beats = listenTo(cluster);
    cluster.hasController = false;
    cluster.world.cut(cluster.broker().node, cluster.controller.node);
    cluster.world.heal();
    cluster.run(3000);
    expect(beats).toEqual([]);
    cluster.hasController = true;
    cluster.run(150);
    expect(beats.length).toBeGreaterThan(0);
  });

  test('reports flushed positions at once when the controller requests them (P14)', () => {
    const cluster = new BrokerCluster();
    cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
    cluster
      .broker()
      .connect()
      .call('produce', produceRequest(WEB, ['a', 'b']));
    const respond = cluster.heartbeat;
    const reported: Heartbeat['positions'] = [];
    cluster.heartbeat = (beat) => {
      reported.push(...beat.positions);
      const positionsWanted = reported.length > 0 ? [] : [{ topicId: uuidToBytes(WEB), partitions: [0, 7] }];
      return { ...respond(beat), positionsWanted };
    };
    cluster.run(600);
    expect(reported.map((position) => ({ ...position, topicId: uuidFromBytes(position.topicId) }))).toEqual([
      { topicId: WEB, partition: 0, lastEpoch: 1, flushedOffset: 2 },
    ]);
  });

  test('reports flushed positions only once its metadata has what the controller had, and then at once', () => {
    const cluster = new BrokerCluster({ configuration: { 'broker.heartbeat.interval.ms': 500 } });
    cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
    const metadataOffset = cluster.controller.image.endOffset + 1;
    const beats = listenTo(cluster);
    const respond = cluster.heartbeat;
    const reports = () => beats.filter(({ positions }) => positions.length > 0);
    cluster.heartbeat = (beat) => {
      const response = { ...respond(beat), metadataOffset };
      const isReported = reports().some((each) => each.metadataOffset >= metadataOffset) || beats.length > 50;
      return { ...response, positionsWanted: isReported ? [] : [{ topicId: uuidToBytes(WEB), partitions: [0] }] };
    };
    cluster.run(2000);
    expect([beats.length, reports().length]).toEqual([4, 0]);
    cluster.createTopic({ id: OTHER, name: 'other', replicas: [1] });
    cluster.run(10);
    expect(reports()).toHaveLength(1);
  });

  test('keeps its heartbeat interval while the controller requests positions that it does not have', () => {
    const cluster = new BrokerCluster({ configuration: { 'broker.heartbeat.interval.ms': 500 } });
    const beats = listenTo(cluster);
    const respond = cluster.heartbeat;
    cluster.heartbeat = (beat) => ({
      ...respond(beat),
      positionsWanted: beats.length > 50 ? [] : [{ topicId: uuidToBytes(WEB), partitions: [0] }],
    });
    cluster.run(2000);
    expect(beats).toHaveLength(4);
  });

  test('leaves when its leaderships have moved, and serves until then', () => {
    const cluster = new BrokerCluster({ brokers: 2 });
    cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2], configs: { 'min.insync.replicas': '1' } });
    const { broker } = cluster.broker(1);
    let left = false;
    broker.leave(() => {
      left = true;
    });
    expect([broker.state, left]).toEqual(['leaving', false]);
    cluster.run(50);
    expect([broker.state, left]).toEqual(['left', true]);
    expect(cluster.controller.image.partition(WEB, 0)).toMatchObject({ leader: 2, isr: [2] });
    const { responses } = cluster
      .broker(2)
      .connect()
      .call('produce', produceRequest(WEB, ['a']));
    expect(responses[0]!.partitionResponses[0]!.errorCode).toBe(Errors.NONE);
  });

  test('has left for good, although a second heartbeat was under way', () => {
    const cluster = new BrokerCluster();
    const { broker } = cluster.broker();
    cluster.heartbeat = () => messages.peer.HeartbeatResponse.create({ fenced: true, shouldShutDown: true });
    broker.leave(() => {});
    broker.lifecycle.sendHeartbeat();
    cluster.run(50);
    expect(broker.state).toBe('left');
  });

  test('leaves at once when it is not registered', () => {
    const cluster = new BrokerCluster({ brokers: 0 });
    cluster.hasController = false;
    const { broker } = cluster.add(1);
    let left = false;
    broker.leave(() => {
      left = true;
    });
    expect(left).toBe(true);
    cluster.hasController = true;
    cluster.run(5000);
    expect([broker.state, cluster.controller.image.brokers.size]).toEqual(['left', 0]);
  });

  test('does nothing once it is closed', () => {
    const cluster = new BrokerCluster();
    const beats = listenTo(cluster);
    cluster.broker().broker.close();
    cluster.run(5000);
    expect(beats).toEqual([]);
  });
});
