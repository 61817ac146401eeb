import { expect, test } from 'vitest';
import { runSeed } from './run-seed.ts';

test('a seed runs a cluster through a minute of faults, with the same hash in two runs', async () => {
  const result = await runSeed(88, { features: [] });
  expect(result).toMatchObject({ outcome: 'clean', problem: '' });
  expect((await runSeed(88, { features: [] })).hash).toBe(result.hash);
});
