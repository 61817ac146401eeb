import { MemoryPool } from '@moldau/core';
import { noMetrics, VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { FetchMemory, type FetchReservation } from './fetch-memory.ts';

const [KiB, MiB] = [2 ** 10, 2 ** 20];

function setUp() {
  const clock = new VirtualTime();
  const ports = { clock, timers: clock, metrics: noMetrics };
  const replication = new MemoryPool('replication', 40 * MiB, ports);
  return { clock, replication, memory: new FetchMemory({ ...ports, memory: { replication } }) };
}

test('a fetcher that is behind reaches the full size in three responses', async () => {
  const { memory, replication } = setUp();
  const sizes: number[] = [];
  for (let round = 0; round < 4; round++) {
    const { maxBytes, release } = await memory.reserve(sizes.at(-1) ?? 0, 0);
    sizes.push(maxBytes);
    release();
  }
  expect([sizes, replication.usedBytes]).toEqual([[64 * KiB, 256 * KiB, MiB, 4 * MiB - 128 * KiB], 0]);
});

test('five sources that hang in a full fetch leave memory for another', async () => {
  const { memory } = setUp();
  for (let source = 0; source < 5; source++) await memory.reserve(4 * MiB, 0);
  expect((await memory.reserve(4 * MiB, 0)).maxBytes).toBeGreaterThan(128 * KiB);
});

test('a hundred fetchers of large batches take turns in a quarter of the pool', async () => {
  const { clock, memory, replication } = setUp();
  const held: FetchReservation[] = [];
  for (let fetcher = 0; fetcher < 100; fetcher++) void memory.reserve(MiB, MiB).then((each) => held.push(each));
  let served = 0;
  for (await new Promise(setImmediate); held.length > 0; await new Promise(setImmediate)) {
    expect(replication.usedBytes).toBeLessThanOrEqual(10 * MiB);
    held.shift()!.release();
    served++;
    clock.advance(0);
  }
  expect([served, replication.usedBytes]).toEqual([100, 0]);
});
