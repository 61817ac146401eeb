import { type BrokerEpoch, Errors, type Instant, type NodeId, type TopicId } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import type { ReplicaLog } from './replica-log.ts';
import { ScenarioCluster } from './testing/scenario-cluster.ts';

const LAG = 1300; // replica.lag.time.max.ms is 1000 here, and lag is checked every 250 ms.

describe('an acknowledgment', () => {
  test('with acks=all comes when every in-sync replica has flushed, the leader too', () => {
    for (const slow of [1, 3]) {
      const cluster = new ScenarioCluster();
      cluster.elect(1);
      cluster.broker(slow).log.held = true;
      const sent = cluster.broker(1).send('a');
      cluster.run(100);
      expect(sent.error).toBeUndefined();
      expect(cluster.broker(1).consume()).toEqual([]);

      cluster.broker(slow).log.release();
      cluster.run(20);
      expect(sent).toEqual({ error: Errors.NONE, offset: 0 });
      expect(cluster.broker(1).consume()).toEqual(['a@1']);
      expect(cluster.broker(2).consume()).toEqual(['a@1']); // The high watermark is pushed to followers.
    }
  });

  test('with acks=1 waits for the write of the leader only, with acks=0 for nothing', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const { log } = cluster.broker(1);
    log.held = true;
    cluster.broker(2).log.held = true;
    const [one, none] = [cluster.broker(1).send('a', 1), cluster.broker(1).send('b', 0)];
    expect([one.error, none.error]).toEqual([undefined, Errors.NONE]);
    log.release();
    cluster.run(1);
    expect(one.error).toBe(Errors.NONE);
    expect(log.flushedOffset).toBe(0);
  });

  test('is an error below min.insync.replicas, both before and after the append', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.broker(2).log.held = true;
    const caught = cluster.broker(1).send('a');
    cluster.change({ isr: [1 as NodeId] });
    cluster.run(2);
    expect(caught.error).toBe(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    expect(cluster.broker(1).send('b').error).toBe(Errors.NOT_ENOUGH_REPLICAS);
    expect(cluster.broker(1).log.values).toEqual(['a@1']);
  });

  test("fails immediately while the leader's disk is full", () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const { log } = cluster.broker(1);
    log.held = true;
    const sent = cluster.broker(1).send('a');
    log.owner.onDiskFull?.(log);
    expect(sent.error).toBe(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    log.release();
    cluster.run(20);
    expect(cluster.broker(1).consume()).toEqual(['a@1']);
  });

  test('does not come from a broker that lost its leadership meanwhile', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.broker(2).log.held = true;
    const sent = cluster.broker(1).send('a');
    cluster.elect(2);
    expect(sent.error).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
    expect(cluster.broker(1).send('b').error).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
  });
});

describe('in-sync replicas', () => {
  test('a silent follower leaves after the lag time, and comes back when it has caught up', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.broker(3).node.paused = true;
    const sent = cluster.broker(1).send('a');
    cluster.run(900);
    expect(cluster.registration.isr).toEqual([1, 2, 3]);
    expect(sent.error).toBeUndefined();
    cluster.run(LAG - 900);
    expect(cluster.registration.isr).toEqual([1, 2]);
    expect(sent.error).toBe(Errors.NONE);

    cluster.broker(3).node.paused = false;
    cluster.run(500);
    expect(cluster.registration.isr).toEqual([1, 2, 3]);
    expect(cluster.broker(1).manager.counts()).toMatchObject({
      leaders: 1,
      underReplicated: 0,
      isrShrinks: 1,
      isrExpands: 1,
    });
  });

  test('a partitioned follower of an idle partition leaves too, and a live one stays', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.run(10_000);
    expect(cluster.registration.isr).toEqual([1, 2, 3]);
    cluster.world.cut(cluster.broker(1).node, cluster.broker(2).node);
    cluster.run(LAG);
    expect(cluster.registration.isr).toEqual([1, 3]);
    cluster.world.heal();
    cluster.run(500);
    expect(cluster.registration.isr).toEqual([1, 3, 2]);
  });

  test('a follower whose disk hangs leaves, though it fetches everything', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.broker(2).log.held = true;
    for (let i = 0; i < 30; i++) {
      cluster.broker(1).send(`${i}`);
      cluster.run(50);
    }
    expect(cluster.broker(2).log.endOffset).toBe(30);
    expect(cluster.registration.isr).toEqual([1, 3]);
  });

  test('while the committed ISR is below the minimum nothing becomes visible, even with acks=1', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.world.kill(cluster.broker(2).node);
    cluster.world.kill(cluster.broker(3).node);
    cluster.change({ isr: [1 as NodeId] });
    cluster.run(5);
    const sent = cluster.broker(1).send('a', 1);
    cluster.run(100);
    expect(sent.error).toBe(Errors.NONE);
    expect(cluster.broker(1).consume()).toEqual([]);
    expect(cluster.broker(1).manager.counts().underMinIsr).toBe(1);
    cluster.broker(2).start();
    cluster.run(100);
    expect(cluster.registration.isr).toEqual([1, 2]);
    expect(cluster.broker(1).consume()).toEqual(['a@1']);
  });
});

describe('a change of leader', () => {
  test('keeps what was acknowledged when leader after leader loses power', () => {
    const cluster = new ScenarioCluster();
    const acknowledged: string[] = [];
    for (const [round, leader] of [1, 2, 3, 1, 2].entries()) {
      cluster.elect(leader);
      const sent = cluster.broker(leader).send(`acknowledged-${round}`);
      cluster.run(100);
      expect(sent.error).toBe(Errors.NONE);
      acknowledged.push(`acknowledged-${round}@${cluster.registration.leaderEpoch}`);
      cluster.broker(leader).send(`lost-${round}`, 1); // the leader dies with it
      cluster.broker(leader).kill({ powerLost: true });
      cluster.broker(leader).start();
      cluster.elect((leader % 3) + 1);
      cluster.run(200);
    }
    for (const id of [1, 2, 3]) expect(cluster.broker(id).consume()).toEqual(acknowledged);
    expect(cluster.registration.isr).toHaveLength(3);
  });

  test('a follower that restarts with a stale high watermark keeps its records (KIP-101, first case)', () => {
    const cluster = new ScenarioCluster({ brokers: 2 });
    cluster.elect(1);
    const sent = cluster.broker(1).send('a');
    while (sent.error === undefined) cluster.run(1);
    expect(cluster.broker(2).partition.highWatermark).toBe(0);
    cluster.broker(2).kill();
    cluster.broker(1).kill();
    cluster.broker(2).start();
    cluster.elect(2, [2]);
    expect(cluster.broker(2).log.values).toEqual(['a@1']);
  });

  test('logs that diverged in two quick leader changes converge (KIP-101 second case, KIP-279)', () => {
    const cluster = new ScenarioCluster({ brokers: 3, minInsyncReplicas: 1 });
    cluster.elect(1);
    cluster.broker(1).send('common');
    cluster.run(50);
    const [one, two, three] = [1, 2, 3].map((id) => cluster.broker(id));
    const apart = () => {
      cluster.world.cut(one!.node, two!.node);
      cluster.world.cut(one!.node, three!.node);
      cluster.world.cut(two!.node, three!.node);
    };
    apart();
    one!.send('one-a', 1);
    one!.send('one-b', 1);
    cluster.elect(2);
    two!.send('two', 1);
    cluster.elect(3);
    for (const value of ['three-a', 'three-b', 'three-c']) three!.send(value, 1);
    cluster.elect(1);
    one!.send('one-c', 1);
    cluster.world.heal();
    cluster.run(500);
    const expected = ['common@1', 'one-a@1', 'one-b@1', 'one-c@4'];
    for (const { log } of [one!, two!, three!]) expect(log.values).toEqual(expected);
  });

  test('a leader that was paused during the election acknowledges nothing and resigns', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const zombie = cluster.broker(1);
    const before = zombie.send('unseen');
    zombie.node.paused = true;
    zombie.deaf = true;
    cluster.elect(2, [2, 3]);
    const after = cluster.broker(2).send('seen');
    cluster.run(15_000);
    expect(after.error).toBe(Errors.NONE);
    zombie.node.paused = false;
    const late = zombie.send('late');
    cluster.run(500);
    expect([before.error, late.error]).toEqual([undefined, undefined]);
    expect(zombie.consume()).toEqual([]);
    zombie.deaf = false;
    zombie.listen();
    cluster.run(500);
    expect([before.error, late.error]).toEqual([Errors.NOT_LEADER_OR_FOLLOWER, Errors.NOT_LEADER_OR_FOLLOWER]);
    expect(zombie.log.values).toEqual(['seen@2']);
  });
});

test('a corrupt replica is spare only if a replica that is not in doubt has all committed records', () => {
  const cluster = new ScenarioCluster();
  cluster.elect(1);
  const log: ReplicaLog = cluster.broker(1).log;
  expect(log.owner.hasOtherCopy?.(log)).toBe(true);
  for (const id of [2, 3]) cluster.broker(id).kill(); // Otherwise they would rejoin the ISR immediately.
  const [one, two] = [1 as NodeId, 2 as NodeId];
  const alone = { isr: [one], elr: [], inDoubt: [] };
  for (const [change, expected] of [
    [alone, false],
    [{ ...alone, elr: [two], inDoubt: [two] }, false],
    [{ ...alone, elr: [two] }, true],
  ] as const) {
    cluster.change(change);
    cluster.run(5);
    expect(log.owner.hasOtherCopy?.(log)).toBe(expected);
  }
});

describe('another incarnation of a broker', () => {
  test('never continues a leader epoch, even as the only in-sync replica', () => {
    const cluster = new ScenarioCluster({ brokers: 1 });
    cluster.elect(1);
    cluster.broker(1).send('a');
    cluster.run(10);
    cluster.broker(1).kill();
    cluster.broker(1).start();
    cluster.run(10);
    expect(cluster.broker(1).partition.role).toEqual({ kind: 'offline', leaderEpoch: 2 });
    cluster.elect(1);
    cluster.broker(1).send('b');
    cluster.run(10);
    expect(cluster.broker(1).consume()).toEqual(['a@1', 'b@3']);
  });

  test('starts with an empty log if a topic was recreated under the same name (P24)', () => {
    const cluster = new ScenarioCluster({ brokers: 1 });
    cluster.elect(1);
    cluster.broker(1).send('a');
    cluster.run(10);
    cluster.broker(1).kill();
    const recreated = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
    cluster.controller.publish(metadataRecord('RemoveTopicRecord', { topicId: cluster.registration.topicId }));
    cluster.controller.createTopic({ id: recreated, name: 'web', replicas: [1] });
    cluster.broker(1).start();
    cluster.run(10);
    const { manager, logs } = cluster.broker(1);
    expect(manager.partition(recreated, 0)?.log.endOffset).toBe(0);
    expect([...logs.logs()]).toHaveLength(1);
  });

  test('takes no role from an image that does not contain its registration', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const { manager } = cluster.broker(1);
    manager.registered(1_000_000 as BrokerEpoch); // The image does not have this epoch yet.
    cluster.change({ leader: 1 as NodeId });
    cluster.run(10);
    expect(cluster.broker(1).partition.role.kind).toBe('offline'); // Its followers reported the new epoch.
  });

  test.each(['lost', 'corrupt'])('reports no offset of a replica that its registration names as %s', (kind) => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const { partition } = cluster.broker(1);
    const position = () => partition.role.kind === 'leader' && partition.role.position(2 as NodeId);
    cluster.broker(1).send('a');
    cluster.run(50);
    expect(position()).toBe(1);
    const follower = cluster.broker(2);
    follower.deaf = true; // It discards the log only when its image has the registration.
    const epoch = cluster.controller.register(2, [{ name: 'PEER', host: 'broker', port: 2 }]);
    const named = [follower.partition];
    follower.manager.registered(epoch, kind === 'lost' ? named : [], kind === 'corrupt' ? named : []);
    cluster.run(50);
    expect(position()).toBe(-1);
    follower.manager.imageChanged(follower.load());
    cluster.run(50);
    expect(position()).toBe(1);
  });

  test('applies configs that changed before its registration', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const broker = cluster.broker(1);
    broker.deaf = true;
    const epoch = cluster.controller.register(1, [{ name: 'PEER', host: 'broker', port: 1 }]);
    const setting = { name: 'log.durability', value: 'page-cache' };
    cluster.controller.publish(metadataRecord('ConfigRecord', { resourceType: 2, resourceName: 'web', ...setting }));
    cluster.run(5);
    broker.manager.registered(epoch);
    broker.manager.imageChanged(broker.load());
    expect(broker.partition.commitPosition).toBe('writtenOffset');
  });

  test('ends all leaderships even before the response to its registration arrives', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.broker(2).kill(); // so that nothing is committed
    cluster.broker(3).kill();
    const waiting = cluster.broker(1).send('a');
    cluster.controller.register(1 as NodeId, [{ name: 'PEER', host: 'broker', port: 1 }]);
    cluster.run(5);
    expect(cluster.broker(1).partition.role.kind).toBe('offline');
    expect(waiting.error).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
  });

  test('invalidates the offsets and late requests of the previous incarnation', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const { manager, partition } = cluster.broker(1);
    const position = () => partition.role.kind === 'leader' && partition.role.position(2 as NodeId);
    cluster.broker(1).send('a');
    cluster.run(50);
    expect(position()).toBe(1);
    const former = manager.peers.epochOf(2 as NodeId);
    expect(manager.peers.seen(2 as NodeId, (former + 100) as BrokerEpoch, 0 as Instant, cluster)).toBe(true);
    expect(position()).toBe(-1);
    cluster.broker(1).send('b');
    cluster.run(50);
    expect(position()).toBe(-1);
    expect(cluster.broker(1).consume()).toEqual(['a@1']);
  });
  // A large delta publishes broker changes first, and the partition's change later.
  test('also invalidates those offsets in a partition whose ISR it has just left', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const { manager, partition } = cluster.broker(1);
    cluster.broker(1).send('a');
    cluster.run(50);
    cluster.broker(1).deaf = true;
    cluster.change({ replicas: [1, 3] as NodeId[], isr: [1, 3] as NodeId[] });
    cluster.controller.register(2 as NodeId, [{ name: 'PEER', host: 'broker', port: 2 }]);
    const [brokers] = cluster.broker(1).load().inParts(0);
    manager.imageChanged(brokers!);
    expect(partition.role.kind === 'leader' && partition.role.position(2 as NodeId)).toBe(-1);
  });
});
