import { defaultConfiguration, type MemoryShares, memoryShares } from '@moldau/core';
import { type FaultName, pressureFaults } from '../faults/fault.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { RunOptions } from './run-options.ts';

/** A simulated batch has up to a few kB, so the smallest pool holds one batch at a time. */
const POOL_BYTES = [400, 4000, 30_000];
/** The probability that a pool keeps its default size, which no run fills. */
const DEFAULT_POOL_ODDS = 0.25;
/** No read of the simulated disk comes from a page cache, so the slowest disk is faster than the slowest link. */
const DISK_BYTES_PER_SECOND = [10e6, 50e6, 200e6];
const LINK_BYTES_PER_SECOND = [2e6, 20e6, 200e6];
/** The bytes that a stream buffers before its sender must wait. */
const CREDIT_BYTES = [1000, 8000, 256 * 1024];
/** It takes up to half of the time of the faults, so it is rarer than the others. */
const LONG_HANG_ODDS = 0.2;

function drawShares(random: SeededRandom): MemoryShares {
  const shares = { ...memoryShares(defaultConfiguration()) };
  for (const name of Object.keys(shares) as (keyof MemoryShares)[]) {
    const own = random.fork(name);
    if (name !== 'cache' && !own.chance(DEFAULT_POOL_ODDS)) shares[name] = own.pick(POOL_BYTES);
  }
  return shares;
}

/** Gives disks and links a finite speed, makes the bounds of the nodes tiny, and adds the faults that reach them. */
export function withPressure(run: RunOptions, random: SeededRandom): RunOptions {
  const kinds = (Object.keys(pressureFaults) as FaultName[]).filter((kind) =>
    random.fork(kind).chance(kind === 'long disk hang' ? LONG_HANG_ODDS : 0.6),
  );
  return {
    ...run,
    cluster: {
      ...run.cluster,
      memory: drawShares(random.fork('memory')),
      diskBytesPerSecond: random.pick(DISK_BYTES_PER_SECOND),
      network: { bytesPerSecond: random.pick(LINK_BYTES_PER_SECOND), creditBytes: random.pick(CREDIT_BYTES) },
    },
    faults: run.faults && { ...run.faults, kinds: [...run.faults.kinds, ...kinds] },
  };
}
