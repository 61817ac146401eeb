import { Errors } from '@moldau/core';
import { expect, test } from 'vitest';
import { ScenarioCluster } from './testing/scenario-cluster.ts';

function restart(cluster: ScenarioCluster, id: number, durability: 'fsync' | 'page-cache'): void {
  const broker = cluster.broker(id);
  broker.kill();
  broker.configuration = { ...cluster.configuration, 'log.durability': durability };
  broker.start();
  cluster.run(300);
}

/** Broker 2 has `page-cache`, the others have `fsync`. */
function mixed(leader: number): ScenarioCluster {
  const cluster = new ScenarioCluster();
  cluster.elect(1);
  restart(cluster, 2, 'page-cache');
  cluster.elect(leader);
  cluster.run(300);
  expect(cluster.registration.isr).toHaveLength(3);
  return cluster;
}

test('a follower with page-cache flushes for a leader with fsync, which acknowledges only after that flush', () => {
  const cluster = mixed(1);
  cluster.broker(2).log.flushMs = 50;
  const sent = cluster.one.send('a');
  cluster.run(40);
  expect(sent.error).toBeUndefined();
  cluster.run(20);
  expect(sent.error).toBe(Errors.NONE);
  expect(cluster.broker(2).log.flushedOffset).toBe(1);
});

test('a follower flushes the records that it already has when a leader with fsync takes over', () => {
  const cluster = mixed(2);
  restart(cluster, 3, 'page-cache');
  cluster.broker(2).send('a');
  cluster.run(20);
  const flushed = () => [2, 3].map((id) => cluster.broker(id).log.flushedOffset);
  expect(flushed()).toEqual([0, 0]);
  cluster.elect(1);
  cluster.run(3000);
  expect(flushed()).toEqual([1, 1]);
  expect(cluster.registration.isr).toHaveLength(3);
});

test('a follower that becomes the leader returns to its own setting', () => {
  const cluster = mixed(1);
  cluster.one.send('a');
  cluster.run(20);
  cluster.elect(2);
  const sent = cluster.broker(2).send('b');
  cluster.run(300);
  expect(sent.error).toBe(Errors.NONE);
  expect(cluster.broker(2).log.flushedOffset).toBe(1);
});

test('a rolling change in both directions stalls no write and shrinks no ISR', () => {
  const cluster = new ScenarioCluster();
  for (const durability of ['page-cache', 'fsync'] as const) {
    for (const id of [1, 2, 3]) {
      cluster.elect((id % 3) + 1);
      restart(cluster, id, durability);
      for (const leader of [1, 2, 3]) {
        cluster.elect(leader);
        cluster.run(300);
        const sent = cluster.broker(leader).send('a');
        cluster.run(20);
        expect([sent.error, cluster.registration.isr.length]).toEqual([Errors.NONE, 3]);
      }
    }
  }
});

test.each([
  [1, 1, { durability: 'page-cache', leaderDurability: 'fsync' }],
  [2, 2, { durability: 'fsync', leaderDurability: 'page-cache' }],
])('each follower that differs from leader %i logs it once', (leader, followers, values) => {
  const cluster = mixed(leader);
  for (const value of ['a', 'b']) {
    cluster.broker(leader).send(value);
    cluster.run(20);
  }
  const warning = { message: expect.stringContaining('log.durability'), topic: 'web', leader, ...values };
  expect(cluster.warnings).toEqual(Array(followers).fill(warning));
});
