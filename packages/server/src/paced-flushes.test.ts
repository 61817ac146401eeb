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

test('the running calls follow what the disk completes in 200 ms, between 64 and 512', async () => {
  let now = 0;
  const running: (() => void)[] = [];
  const syncDirectory = (_path: string) => new Promise<void>((resolve) => running.push(resolve));
  const files = withPacedFlushes({ syncDirectory } as FileSystem, '/data/metadata', { now: () => now } as Clock);
  for (let partition = 0; partition < 10_000; partition++) void files.syncDirectory(`/data/web-${partition}`);
  const runningAfter = async (calls: number, intervalMs: number) => {
    for (let i = 0; i < calls; i++) {
      await setImmediate();
      now += intervalMs;
      running.shift()!();
    }
    await setImmediate();
    return running.length;
  };
  expect(await runningAfter(500, 1)).toBe(200);
  expect(await runningAfter(2000, 0.25)).toBe(512);
  expect(await runningAfter(600, 20)).toBe(64);
});
