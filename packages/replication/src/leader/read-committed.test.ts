import {
  Errors,
  type LeaderEpoch,
  type NodeId,
  type Offset,
  onlyBuffers,
  type ProducerId,
  type Timestamp,
} from '@moldau/core';
import { decodeBatch, encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';
import type { PartitionFetchResult } from './delayed-fetch.ts';

const ANY_EPOCH = -1 as LeaderEpoch;
const PRODUCER = { producerId: 7 as ProducerId, producerEpoch: 0 };

function start(): ScenarioCluster {
  const cluster = new ScenarioCluster();
  cluster.elect(1);
  return cluster;
}

/** Appends one transactional record. */
function write(cluster: ScenarioCluster, value: string, baseSequence: number): void {
  const records = [{ timestamp: 0 as Timestamp, value: Buffer.from(value) }];
  const batch = encodeBatch({ ...PRODUCER, records, baseSequence, transactional: true });
  expect(cluster.one.partition.append(batch, -1, 0 as Timestamp).error).toBe(Errors.NONE);
}

function end(cluster: ScenarioCluster, committed: boolean): void {
  const { partition } = cluster.one;
  const marker = { ...PRODUCER, coordinatorEpoch: 0, transactionVersion: 1, committed };
  partition.appendMarker(marker, partition.leaderEpoch, 0 as Timestamp, () => {});
}

/** The response of broker `id`, once it arrives. */
function fetch(cluster: ScenarioCluster, { id = 1, from = 0, maxWaitMs = 0 } = {}): PartitionFetchResult[] {
  const { topicId } = cluster.registration;
  const limits = { maxBytes: 1000, leaderEpoch: ANY_EPOCH, lastFetchedEpoch: ANY_EPOCH, fromFollowers: true };
  const requested = { topicId, partition: 0, fetchOffset: from as Offset, readCommitted: true, ...limits };
  const results: PartitionFetchResult[] = [];
  const request = { maxWaitMs, minBytes: 1, maxBytes: 1000, partitions: [requested] };
  cluster.broker(id).manager.fetch(request, (result) => results.push(...result));
  return results;
}

function valuesOf([result]: readonly PartitionFetchResult[]): string[] {
  if (result?.read.kind !== 'served') return [];
  return onlyBuffers(result.read.batches)
    .flatMap((batch) => decodeBatch(batch))
    .map(({ value }) => String(value));
}

test('a read_committed fetch waits until the first open transaction ends', () => {
  const cluster = start();
  cluster.one.send('plain');
  write(cluster, 'a', 0);
  cluster.one.send('behind');
  cluster.run(50);
  expect(valuesOf(fetch(cluster))).toEqual(['plain']);
  const waiting = fetch(cluster, { from: 1, maxWaitMs: 5000 });
  cluster.run(100);
  expect(waiting).toEqual([]);
  end(cluster, true);
  cluster.run(50);
  expect(valuesOf(waiting).slice(0, 2)).toEqual(['a', 'behind']);
  expect(waiting).toMatchObject([{ lastStableOffset: 4, highWatermark: 4, read: { aborted: [] } }]);
});

test('a long poll lists transactions aborted meanwhile, on follower and leader (KAFKA-5376)', () => {
  const cluster = start();
  write(cluster, 'a', 0);
  cluster.run(50);
  const waiting = [1, 2].map((id) => fetch(cluster, { id, maxWaitMs: 5000 }));
  end(cluster, false);
  cluster.run(150);
  for (const result of waiting)
    expect(result).toMatchObject([{ lastStableOffset: 2, read: { aborted: [{ producerId: 7, firstOffset: 0 }] } }]);
});

test('an uncommitted marker does not advance the last stable offset', () => {
  const cluster = start();
  write(cluster, 'a', 0);
  cluster.run(50);
  for (const id of [2, 3]) cluster.broker(id).log.held = true;
  end(cluster, true);
  cluster.run(50);
  expect(cluster.one.partition.latestOffset(true)).toEqual({ error: Errors.NONE, offset: 0 });
  expect(cluster.one.partition.latestOffset()).toEqual({ error: Errors.NONE, offset: 1 });
  for (const id of [2, 3]) cluster.broker(id).log.release();
  cluster.run(50);
  expect(cluster.one.partition.latestOffset(true).offset).toBe(2);
});

test('a new leader knows the transactions that were open on the previous one', () => {
  const cluster = start();
  write(cluster, 'a', 0);
  cluster.run(150);
  cluster.one.kill();
  cluster.elect(2, [2, 3] satisfies number[] as NodeId[]);
  cluster.run(50);
  const { partition } = cluster.broker(2);
  expect([partition.latestOffset(true).offset, partition.latestOffset().offset]).toEqual([0, 1]);
});
