import { setImmediate as nextIteration } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { mapConcurrently } from './map-concurrently.ts';

test('runs at most the limit at a time, and keeps the order of the results', async () => {
  let [running, peak] = [0, 0];
  const results = await mapConcurrently([3, 1, 2, 1], 2, async (iterations) => {
    peak = Math.max(peak, ++running);
    for (let left = iterations; left > 0; left--) await nextIteration();
    running--;
    return iterations;
  });
  expect({ results, peak }).toEqual({ results: [3, 1, 2, 1], peak: 2 });
});

test.each([
  [undefined, [1, 2]],
  ['continue', [1, 2, 3, 4]],
] as const)('rejects at the first failure, and with afterFailure %s starts the items %j', async (afterFailure, all) => {
  const started: number[] = [];
  const slow = Promise.withResolvers<void>();
  const work = (item: number) => {
    started.push(item);
    return item === 1 ? Promise.reject(new Error('the first item failed')) : slow.promise;
  };
  await expect(mapConcurrently([1, 2, 3, 4], 2, work, afterFailure)).rejects.toThrow('the first item failed');
  slow.resolve();
  await nextIteration();
  expect(started).toEqual(all);
});
