import { expect, it } from 'vitest';
import { TransactionSize } from './transaction-size.ts';

const MiB = 1024 * 1024;

function settle(size: TransactionSize, bytesPerSecond: number, now = 0): number {
  for (let round = 0; round < 20; round++) size.committed(size.bytes, (1000 * size.bytes) / bytesPerSecond, now);
  return size.bytes;
}

it('follows the rate of the target in both directions, but not that of a quiet source', () => {
  const size = new TransactionSize();
  expect([settle(size, 100 * MiB), settle(size, 80_000)]).toEqual([64 * MiB, 320_000]);
  size.committed(100, 1000, 0);
  expect(size.bytes).toBe(320_000);
});

it('stays at half of a transaction that timed out, although a quota lets the next ones pass quickly', () => {
  const size = new TransactionSize();
  settle(size, 100 * MiB);
  size.timedOut(8 * MiB, 0);
  expect([settle(size, 100 * MiB, 60_000), settle(size, 100 * MiB, 3_600_000)]).toEqual([4 * MiB, 64 * MiB]);
});
