import { Errors, type NodeId, type Timestamp, type TopicId, uuidToBytes } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { changeToRecord } from '@moldau/metadata';
import { encodeBatch } from '@moldau/records';
import { messages, methods, openStream } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';
import { ScenarioNode } from '../testing/scenario-world.ts';

const { ReplicaFetchRequest, ReplicaPartition } = messages.peer;

/** Opens a second stream to broker 1 that claims to come from broker 2. */
function previousStream(cluster: ScenarioCluster) {
  const { manager, partition } = cluster.broker(2);
  const { transport } = new ScenarioNode(cluster.world, 'former');
  const stream = openStream(transport, 'broker:1', methods.Replication.Fetch, 'data', { message() {}, closed() {} });
  const { leaderEpoch } = partition;
  const empty = { key: 1, topicId: uuidToBytes(partition.topicId), leaderEpoch, lastFetchedEpoch: -1 };
  stream.send(
    ReplicaFetchRequest.create({
      replicaId: 2,
      brokerEpoch: manager.brokerEpoch,
      partitions: [ReplicaPartition.create(empty)],
    }),
  );
  return stream;
}

function leaderView(cluster: ScenarioCluster) {
  const { manager, partition } = cluster.broker(1);
  const progress = partition.role.kind === 'leader' ? partition.role.replica(2 as NodeId) : undefined;
  return { flushed: progress?.flushedOffset, lastContact: manager.peers.lastContact(2 as NodeId) };
}

describe('the stream between a leader and its follower', () => {
  test("reports a follower's flush immediately, so that the leader can acknowledge", () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const { log } = cluster.broker(2);
    log.held = true;
    const sent = cluster.broker(1).send('a');
    cluster.run(500);
    log.release();
    while (log.flushedOffset === 0) cluster.run(1);
    expect(sent.error).toBeUndefined();
    cluster.run(1); // The network delay to the leader.
    expect(sent.error).toBe(Errors.NONE);
  });

  test.each(['fsync', 'page-cache'])(
    'needs four messages for one record: the record, its append, its flush and its commit (%s)',
    (value) => {
      const cluster = new ScenarioCluster({ brokers: 2 });
      const setting = { resourceType: 2, resourceName: 'web', name: 'log.durability', value };
      cluster.controller.publish(metadataRecord('ConfigRecord', setting));
      cluster.elect(1);
      cluster.broker(1).send('a');
      cluster.run(40);
      const before = cluster.world.messages;
      const sent = cluster.broker(1).send('b');
      cluster.run(40);
      expect(sent.error).toBe(Errors.NONE);
      expect(cluster.broker(2).partition.highWatermark).toBe(2);
      expect(cluster.world.messages - before).toBe(4);
    },
  );

  test.each([
    { selector: null, each: 3, behind: 1 },
    { selector: 'RackAwareReplicaSelector', each: 4, behind: 0 },
  ])('sends the high watermark with the next records, unless consumers read from followers ($selector)', (expected) => {
    const cluster = new ScenarioCluster({ brokers: 2, settings: { 'replica.selector.class': expected.selector } });
    cluster.elect(1);
    cluster.broker(1).send('first');
    cluster.run(40);
    const before = cluster.world.messages;
    for (let sent = 1; sent <= 5; sent++) {
      const outcome = cluster.broker(1).send('next');
      while (outcome.error === undefined) cluster.run(1);
      cluster.run(2);
      expect(cluster.broker(2).partition.highWatermark).toBe(1 + sent - expected.behind);
    }
    expect(cluster.world.messages - before).toBe(5 * expected.each);
    cluster.run(21);
    expect(cluster.broker(2).partition.highWatermark).toBe(6);
  });

  test('shares its responses between partitions that are in sync and many that catch up', () => {
    const settings = { 'replica.fetch.response.max.bytes': 1000 };
    const cluster = new ScenarioCluster({ brokers: 2, settings });
    const [{ controller }, follower, topicId] = [cluster, cluster.broker(2), 'BBBBBBBBBBBBBBBBBBBBBA' as TopicId];
    cluster.elect(1);
    follower.deaf = true;
    controller.createTopic({ id: topicId, name: 'old', replicas: [1, 2], partitions: 50 });
    const partitions = Array.from({ length: 50 }, (_, partition) => partition);
    const alone = { leader: 1 as NodeId, isr: [1 as NodeId] };
    for (const each of partitions)
      controller.publish(changeToRecord(controller.image.partition(topicId, each)!, alone));
    cluster.run(10);
    for (const partition of [...partitions, ...partitions]) {
      const batches = encodeBatch({ records: [{ timestamp: 0 as Timestamp, value: Buffer.alloc(900) }] });
      const backlog = [{ topicId, topicName: 'old', partition, batches }];
      cluster.one.manager.append({ acks: 1, timeoutMs: 1000, partitions: backlog }, 0 as Timestamp, () => {});
    }
    cluster.run(10);
    follower.deaf = false;
    follower.listen();
    cluster.run(10);
    const copied = () => partitions.reduce((sum, each) => sum + follower.logs.get(topicId, each)!.endOffset, 0);
    const before = copied();
    const live = Array.from({ length: 40 }, () => cluster.one.send('x'.repeat(900)));
    cluster.run(20);
    expect(live[0]!.error).toBe(Errors.NONE);
    expect([live.at(-1)!.error, copied() > before, copied() < 50]).toEqual([undefined, true, true]);
  });

  test('holds the frames of a response until the follower acknowledges it (S13)', () => {
    const cluster = new ScenarioCluster({ brokers: 2 });
    cluster.elect(1);
    const { log } = cluster.broker(1);
    const read = log.read.bind(log);
    let holds = 0;
    log.read = (...limits) => {
      holds++;
      return { ...read(...limits), holds: [{ release: () => void holds-- }] };
    };
    cluster.broker(1).send('a');
    while (cluster.broker(2).log.endOffset === 0) cluster.run(1);
    expect(holds).toBe(1);
    cluster.run(20);
    expect(holds).toBe(0);
  });

  test('reports an earlier flush once the durability setting makes it count', () => {
    const cluster = new ScenarioCluster();
    const durability = (value: string) =>
      metadataRecord('ConfigRecord', { resourceType: 2, resourceName: 'web', name: 'log.durability', value });
    cluster.controller.publish(durability('page-cache'));
    cluster.elect(1);
    cluster.broker(1).send('a');
    cluster.run(20);
    cluster.controller.publish(durability('fsync'));
    cluster.run(20);
    expect(leaderView(cluster).flushed).toBe(1);
  });

  test('stays open while there are no records', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.broker(1).send('a');
    cluster.run(1000);
    const { manager } = cluster.broker(1);
    expect(cluster.world.now - manager.peers.lastContact(2 as NodeId)).toBeLessThan(150);
  });

  test('is not disturbed by a late request on a previous stream', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.broker(1).send('a');
    cluster.run(20);
    previousStream(cluster); // It reports an empty log.
    cluster.run(5);
    expect(leaderView(cluster).flushed).toBe(1);
    const sent = cluster.broker(1).send('b');
    cluster.run(10);
    expect(sent.error).toBe(Errors.NONE);
    expect(cluster.registration.isr).toEqual([1, 2, 3]);
  });

  test('confirms the leadership even after a late request on a previous stream', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.run(20);
    const former = previousStream(cluster);
    cluster.run(5);
    former.cancel();
    cluster.run(150);
    const { manager, partition } = cluster.broker(1);
    let proven: boolean | undefined;
    manager.prove(partition, (leads) => {
      proven = leads;
    });
    cluster.run(150);
    expect(proven).toBe(true);
  });

  test('keeps the follower alive when a previous stream closes late', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const former = previousStream(cluster);
    cluster.run(150); // The current stream has sent a request since.
    former.cancel();
    cluster.run(1);
    expect(leaderView(cluster).lastContact).toBeGreaterThan(0);
  });

  test('adds a caught-up follower to the ISR of an idle partition', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1, [1, 2]);
    expect(cluster.registration.isr).toEqual([1, 2, 3]);
  });
});

describe('a leader whose flush hangs', () => {
  test('reports a stalled flush only while acknowledgments wait for it', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const { manager, logs, log, node } = cluster.broker(1);
    log.held = true;
    logs.flushingSince = node.clock.now();
    cluster.broker(1).send('a');
    cluster.run(900);
    expect(manager.isFlushStalled()).toBe(false);
    cluster.run(200);
    expect(manager.isFlushStalled()).toBe(true);
    cluster.elect(2);
    expect(manager.isFlushStalled()).toBe(false);
  });

  test('reports no stalled flush under log.durability=page-cache', () => {
    const cluster = new ScenarioCluster();
    const setting = { resourceType: 2, resourceName: 'web', name: 'log.durability', value: 'page-cache' };
    cluster.controller.publish(metadataRecord('ConfigRecord', setting));
    cluster.elect(1);
    const { manager, logs, log, node } = cluster.broker(1);
    logs.flushingSince = node.clock.now();
    cluster.broker(1).send('a');
    cluster.run(1); // The record is now written.
    log.held = true;
    cluster.run(5000);
    expect(log.flushedOffset).toBe(0);
    expect(manager.isFlushStalled()).toBe(false);
  });
});

describe('the followers of an idle compacted partition', () => {
  const compact = metadataRecord('ConfigRecord', {
    resourceType: 2,
    resourceName: 'web',
    name: 'cleanup.policy',
    value: 'compact',
  });
  const allHave = (cluster: ScenarioCluster) => [2, 3].map((id) => cluster.broker(id).log.allHave);

  test('learn that they may compact it after a restart', () => {
    const cluster = new ScenarioCluster();
    cluster.controller.publish(compact);
    cluster.elect(2);
    cluster.broker(2).send('a');
    cluster.run(20);
    for (const broker of [1, 2, 3].map((id) => cluster.broker(id))) {
      broker.kill();
      broker.log.allHave = undefined;
      broker.start();
    }
    cluster.run(10);
    cluster.elect(1, [1, 2, 3]);
    cluster.run(20);
    expect(allHave(cluster)).toEqual([1, 1]);
    const { messages } = cluster.world;
    cluster.run(20);
    expect(cluster.world.messages).toBe(messages);
  });

  test('learn that they may compact it when its topic becomes compacted', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.broker(1).send('a');
    cluster.run(20);
    for (const id of [2, 3]) cluster.broker(id).log.allHave = undefined;
    cluster.controller.publish(compact);
    cluster.run(20);
    expect(allHave(cluster)).toEqual([1, 1]);
  });
});
