import { type ErrorCode, Errors, type LeaderEpoch, type NodeId, type ProducerId, type Timestamp } from '@moldau/core';
import { expect, test } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';

const MARKER = { producerId: 7 as ProducerId, producerEpoch: 1, coordinatorEpoch: 0, transactionVersion: 2 };

/** Has broker 1 end a transaction; what `done` hears comes into the array. */
function endTransaction(cluster: ScenarioCluster, leaderEpoch = cluster.one.partition.leaderEpoch): ErrorCode[] {
  const heard: ErrorCode[] = [];
  const marker = { ...MARKER, committed: true };
  cluster.one.partition.appendMarker(marker, leaderEpoch, 0 as Timestamp, (error) => heard.push(error));
  return heard;
}

test('a marker is answered when it is committed, not before', () => {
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

test('a marker for another leadership, or with too few replicas in sync, is refused at once', () => {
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

test('who waits for a marker hears of the end of the leadership', () => {
  const cluster = new ScenarioCluster();
  cluster.elect(1);
  cluster.one.log.held = true;
  const heard = endTransaction(cluster);
  cluster.elect(2);
  expect(heard).toEqual([Errors.NOT_LEADER_OR_FOLLOWER]);
});
