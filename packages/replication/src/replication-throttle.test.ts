import { defaultConfiguration, Errors, type NodeId, resolveTopicConfiguration } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import type { MoveReason } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { isThrottled } from './replication-throttle.ts';
import { ScenarioCluster } from './testing/scenario-cluster.ts';

const PIECE = 700_000;

/** Broker 3 restarts five records behind. Each record fills a response and takes one second at the throttled rate. */
function returning(side: string): ScenarioCluster {
  const cluster = new ScenarioCluster();
  const setting = (resourceType: number, resourceName: string, name: string, value: string) =>
    cluster.controller.publish(metadataRecord('ConfigRecord', { resourceType, resourceName, name, value }));
  setting(4, '', `${side}.replication.throttled.rate`, String(PIECE));
  setting(2, 'web', `${side}.replication.throttled.replicas`, '*');
  cluster.elect(1);
  cluster.broker(3).kill();
  cluster.run(2000);
  for (let i = 0; i < 5; i++) cluster.broker(1).send('x'.repeat(PIECE));
  cluster.run(100);
  expect(cluster.registration.isr).toEqual([1, 2]);
  cluster.broker(3).start();
  return cluster;
}

test.each(['leader', 'follower'])(
  'the %s throttles a lagging replica to the configured rate without delaying the others',
  (side) => {
    const cluster = returning(side);
    cluster.run(2500);
    expect(cluster.broker(3).log.endOffset).toBe(3);
    const sent = cluster.broker(1).send('urgent');
    cluster.run(20);
    expect(sent.error).toBe(Errors.NONE);
    cluster.run(4000);
    expect(cluster.broker(3).log.endOffset).toBe(6);
    expect(cluster.registration.isr.toSorted()).toEqual([1, 2, 3]);
  },
);

test('removing the config lifts the throttle', () => {
  const cluster = returning('leader');
  cluster.run(100);
  expect(cluster.broker(3).log.endOffset).toBe(1);
  const [resourceName, name] = ['web', 'leader.replication.throttled.replicas'];
  cluster.controller.publish(metadataRecord('ConfigRecord', { resourceType: 2, resourceName, name, value: null }));
  cluster.run(600);
  expect(cluster.broker(3).log.endOffset).toBe(5);
});

describe("a copy of the balancer's (O6)", () => {
  /** Broker 3 is being added, ten records behind. Its share of the rate is one record per second. */
  function copying(moveReason: MoveReason): ScenarioCluster {
    const cluster = new ScenarioCluster({ settings: { 'balancer.rate': 2 * PIECE } });
    const [one, two, three] = [1, 2, 3] as [NodeId, NodeId, NodeId];
    cluster.change({ replicas: [one, two], isr: [one, two], leader: one });
    cluster.run(100);
    for (let i = 0; i < 10; i++) cluster.broker(1).send('x'.repeat(PIECE));
    cluster.run(100);
    cluster.change({ replicas: [one, two, three], adding: [three], moveReason });
    return cluster;
  }

  test("gets its share of balancer.rate, which does not limit an operator's reassignment", () => {
    const clusters = [copying('lost'), copying('none')];
    for (const cluster of clusters) cluster.run(4500);
    expect(clusters.map((cluster) => cluster.broker(3).log.endOffset)).toEqual([5, 10]);
  });

  test('catches up although producers write five times as fast', () => {
    const cluster = copying('lost');
    for (let i = 0; i < 75; i++) {
      cluster.broker(1).send('x'.repeat(PIECE));
      cluster.run(200);
      if (i === 20) expect(cluster.registration.isr).not.toContain(3);
    }
    expect(cluster.registration.isr).toContain(3);
  });

  test('does not make its partition count as under-replicated', () => {
    const cluster = copying('replica-count');
    cluster.run(100);
    expect([cluster.registration.isr, cluster.one.manager.counts().underReplicated]).toEqual([[1, 2], 0]);
  });
});

test('replicas are named by partition and broker', () => {
  const named = (value: string) =>
    resolveTopicConfiguration(defaultConfiguration(), new Map([['leader.replication.throttled.replicas', value]]));
  const holds = (value: string) => isThrottled(named(value), 'leader', 4, 1 as NodeId);
  expect(['4:1', '0:2,4:1', '*', '', '4:2', '1:4'].map(holds)).toEqual([true, true, true, false, false, false]);
});
