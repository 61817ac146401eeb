import type { IoError, Offset, ResponseMemory, TopicId } from '@moldau/core';
import { DeadlineScheduler } from '@moldau/core';
import { collectGarbage } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import type { Partition } from '../partition.ts';
import { DelayedFetch, type PartitionFetchResult } from './delayed-fetch.ts';
import { FanOutDetector } from './fan-out-detector.ts';
import type { PartitionFetch } from './read-partition.ts';

const TOPIC = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const BATCH = Buffer.alloc(1000);
const SOLE_LEADER = { confirmEnd: (_: Partition, done: (leads: boolean) => void) => done(true) };

/** Partitions on a broker whose cache holds only the batch that was loaded last. */
function coldPartitions(count: number) {
  const loads: (() => void)[] = [];
  let inMemory = -1;
  const partitions = Array.from({ length: count }, (_, index) => ({
    highWatermark: 1,
    fanOut: new FanOutDetector(),
    read: () =>
      inMemory === index ? { kind: 'served', batches: [BATCH], bytes: BATCH.length, next: 1 } : { kind: 'cold' },
    log: {
      cleaned: { gapsBelow: 0, goneTo: 0 },
      startOffset: 0,
      reader: {
        load: (_from: Offset, _maxBytes: number, done: (error: IoError | null) => void) =>
          loads.push(() => {
            inMemory = index;
            done(null);
          }),
      },
    },
  }));
  return { loads, partitions: partitions as unknown as Partition[] };
}

function fetch(
  partitions: Partition[],
  maxBytes: number,
  memory?: ResponseMemory,
): () => PartitionFetchResult[] | undefined {
  const clock = { now: () => 0, wall: () => 0 } as never;
  const scheduler = new DeadlineScheduler({ clock, timers: { at: () => ({ cancel() {} }) } });
  const requested = partitions.map((_, partition) => ({
    topicId: TOPIC,
    partition,
    fetchOffset: 0 as Offset,
    maxBytes: 1000,
  }));
  const request = { maxWaitMs: 0, minBytes: 1, maxBytes, partitions: requested, memory };
  let results: PartitionFetchResult[] | undefined;
  new DelayedFetch(request as never, partitions, SOLE_LEADER, scheduler, 0, (all) => (results = all)).start();
  return () => results;
}

test('a fetch completes even if the records loaded for it do not fit into the cache', () => {
  const { loads, partitions } = coldPartitions(3);
  const results = fetch(partitions, 1_000_000);
  while (loads.length > 0) loads.shift()!();
  expect(results()?.map(({ read }) => read.kind === 'served' && read.bytes)).toContain(1000);
});

test('a fetch that lacks the memory for a loaded batch waits for it, and does not evict the batch by another load', () => {
  const { loads, partitions } = coldPartitions(2);
  const reserve = (_bytes: number, granted: () => void) => {
    loads.push(granted);
    return { release() {} };
  };
  const results = fetch(partitions, 1_000_000, { freeBytes: 10, allowanceBytes: 10, reserve });
  for (let steps = 0; steps < 20; steps++) loads.shift()?.();
  expect(results()?.map(({ read }) => read.kind === 'served' && read.bytes)).toContain(1000);
});

test('a fetch loads no more than its response may contain', () => {
  const { loads, partitions } = coldPartitions(10);
  fetch(partitions, 2500);
  expect(loads).toHaveLength(3);
});

/** Fetches partitions that have at most one batch each. Returns whether the fetch was coalesced, and how it read. */
function fetchNewest(...followed: { isHigh: boolean; hasRecords: boolean }[]) {
  const timers: (() => void)[] = [];
  const at = (_: unknown, callback: () => void) => ({ id: timers.push(callback), cancel() {} });
  const scheduler = new DeadlineScheduler({ clock: { now: () => 0, wall: () => 0 } as never, timers: { at } });
  let tookRegions: boolean | undefined;
  const partitions = followed.map(({ isHigh, hasRecords }) => ({
    fanOut: { isHigh, reached() {} },
    log: { highWatermark: Number(hasRecords), cleaned: { gapsBelow: 0, goneTo: 0 } },
    watch() {},
    unwatch() {},
    read({ takesRegions }: PartitionFetch) {
      tookRegions = takesRegions;
      const batches = hasRecords ? [BATCH] : [];
      return { kind: 'served', batches, bytes: batches.length * BATCH.length, next: batches.length };
    },
  }));
  const requested = followed.map((_, partition) => ({
    partition,
    fetchOffset: 0,
    maxBytes: 10_000,
    takesRegions: true,
  }));
  const request = { maxWaitMs: 500, minBytes: 1, maxBytes: 100_000, partitions: requested };
  let results = 0;
  new DelayedFetch(request as never, partitions as never, SOLE_LEADER, scheduler, 5, () => results++).start();
  const waited = results === 0;
  if (waited) timers[0]!();
  expect(results).toBe(1);
  return { waited, tookRegions };
}

test('a fetch is coalesced only if all its records have high fan-out, and then uses no file regions', () => {
  const highFanOut = { isHigh: true, hasRecords: true };
  const gathered = { waited: true, tookRegions: false };
  expect(fetchNewest(highFanOut, highFanOut)).toEqual(gathered);
  expect(fetchNewest(highFanOut, { isHigh: false, hasRecords: false })).toEqual(gathered);
  expect(fetchNewest(highFanOut, { isHigh: false, hasRecords: true })).toEqual({ waited: false, tookRegions: true });
});

test('a finished fetch that a partition still lists does not keep its response in memory', async () => {
  const clock = { now: () => 0, wall: () => 0 } as never;
  const scheduler = new DeadlineScheduler({ clock, timers: { at: () => ({ cancel() {} }) } });
  const start = () => {
    const response: PartitionFetchResult[][] = [];
    const request = { maxWaitMs: 0, minBytes: 1, maxBytes: 1000, partitions: [] };
    const finished = new DelayedFetch(request, [], SOLE_LEADER, scheduler, 0, (results) => response.push(results));
    finished.start();
    expect(response).toEqual([[]]);
    return { finished, response: new WeakRef(response) };
  };
  const { finished, response } = start();
  await new Promise((resolve) => setImmediate(resolve));
  collectGarbage();
  expect([finished.isFinished, response.deref()]).toEqual([true, undefined]);
});
