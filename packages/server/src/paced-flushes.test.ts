import { setImmediate } from 'node:timers/promises';
import type { Clock, FileSystem } from '@moldau/core';
import { expect, test } from 'vitest';
import { withPacedFlushes } from './paced-flushes.ts';

test("the metadata log's flush passes those of a thousand new replicas", async () => {
  const started: string[] = [];
  const disk = Promise.withResolvers<void>();
  const syncDirectory = (path: string) => {
    started.push(path);
    return disk.promise;
  };
  const files = withPacedFlushes({ syncDirectory } as FileSystem, '/data/metadata', { now: () => 0 } as Clock);
  const flushes = Array.from({ length: 1000 }, (_, partition) => files.syncDirectory(`/data/web-${partition}`));
  flushes.push(files.syncDirectory('/data/metadata'));
  await expect.poll(() => started.length).toBe(65);
  expect(started).toContain('/data/metadata');
  disk.resolve();
  await Promise.all(flushes);
  expect(started).toHaveLength(1001);
});

/** A disk whose calls complete when the test says so. */
function pacedDisk() {
  let now = 0;
  const running: (() => void)[] = [];
  const call = (_path: string) => new Promise<void>((resolve) => running.push(resolve));
  const disk = { syncDirectory: call, makeDirectory: call } as FileSystem;
  const files = withPacedFlushes(disk, '/data/metadata', { now: () => now } as Clock);
  return {
    start(method: 'syncDirectory' | 'makeDirectory', count: number): void {
      for (let partition = 0; partition < count; partition++) void files[method](`/data/web-${partition}`);
    },
    async runningAfter(calls: number, intervalMs: number): Promise<number> {
      for (let i = 0; i < calls; i++) {
        await setImmediate();
        now += intervalMs;
        running.shift()!();
      }
      await setImmediate();
      return running.length;
    },
  };
}

test('the running calls follow what the disk flushes in 200 ms, between 64 and 512', async () => {
  const { start, runningAfter } = pacedDisk();
  start('syncDirectory', 10_000);
  expect(await runningAfter(500, 1)).toBe(200);
  expect(await runningAfter(2000, 0.25)).toBe(512);
  expect(await runningAfter(600, 20)).toBe(64);
});

test('new directories share the flush of their parent, and so do not make a disk look fast', async () => {
  const { start, runningAfter } = pacedDisk();
  start('makeDirectory', 2000);
  expect(await runningAfter(1000, 0.25)).toBe(64);
});

test('a burst does not inherit the limit of the last one', async () => {
  const { start, runningAfter } = pacedDisk();
  start('syncDirectory', 1000);
  expect(await runningAfter(1000, 0.25)).toBe(0);
  start('syncDirectory', 1000);
  expect(await runningAfter(0, 0)).toBe(64);
});
