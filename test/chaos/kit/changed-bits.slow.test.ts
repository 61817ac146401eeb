import { expect, test } from 'vitest';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { changeBits } from './changed-bits.ts';

test('a changed bit in state.mdb, a time index or an epoch checkpoint hides no record', async () => {
  await using cluster = new ProcessCluster();
  const { repaired, rejected } = await changeBits(await cluster.add(1), 8, 1);
  expect(repaired).toBeGreaterThanOrEqual(3);
  expect(rejected).toBeGreaterThanOrEqual(1);
});
