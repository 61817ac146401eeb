import { type ErrorCode, Errors, type LeaderEpoch, type NodeId, type ProducerId, type Timestamp } from '@moldau/core';
import { expect, test } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';

const MARKER = { producerId: 7 as ProducerId, producerEpoch: 1, coordinatorEpoch: 0, transactionVersion: 2 };

/** Appends a marker on broker 1. The returned array collects the errors that `done` receives. */
function endTransaction(cluster: ScenarioCluster, leaderEpoch = cluster.one.partition.leaderEpoch): ErrorCode[] {
  const heard: ErrorCode[] = [];
  const marker = { ...MARKER, committed: true };
  cluster.one.partition.appendMarker(marker, leaderEpoch, 0 as Timestamp, (error) => heard.push(error));
  return heard;
}

test('a marker is acknowledged only when it is committed', () => {
  const cluster = new ScenarioCluster();
  cluster.elect(1);
  for (const id of [2, 3]) cluster.broker(id).log.held = true;
  const heard = endTransaction(cluster);
  cluster.run(50);
  expect([heard, cluster.one.log.endOffset, cluster.one.partition.highWatermark]).toEqual([[], 1, 0]);
  for (const id of [2, 3]) cluster.broker(id).log.release();
  cluster.run(50);
  expect([heard, cluster.one.partition.highWatermark]).toEqual([[Errors.NONE], 1]);
});

test('a marker is rejected immediately in another leader epoch or below min.insync.replicas', () => {
  const cluster = new ScenarioCluster();
  expect(endTransaction(cluster)).toEqual([Errors.NOT_LEADER_OR_FOLLOWER]);
  cluster.elect(1);
  const { leaderEpoch } = cluster.one.partition;
  expect(endTransaction(cluster, (leaderEpoch - 1) as LeaderEpoch)).toEqual([Errors.NOT_LEADER_OR_FOLLOWER]);
  cluster.change({ isr: [1] as NodeId[] });
  cluster.run(2);
  expect(endTransaction(cluster)).toEqual([Errors.NOT_ENOUGH_REPLICAS]);
  expect(cluster.one.log.endOffset).toBe(0);
});

test('a pending marker fails when the leadership ends', () => {
  const cluster = new ScenarioCluster();
  cluster.elect(1);
  cluster.one.log.held = true;
  const heard = endTransaction(cluster);
  cluster.elect(2);
  expect(heard).toEqual([Errors.NOT_LEADER_OR_FOLLOWER]);
});
