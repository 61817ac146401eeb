import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MemoryBudget, type Ports } from '@moldau/core';

const PACKAGES = join(import.meta.dirname, '../../..');
const COUNTED_BOUND = /countBoundReached\(.*'([a-z-]+)'/g;
const NOT_SIMULATED = /^simulator\/|\/(io|testing)\/|\.test\.ts$/;

/** The pools of the memory budget, and the other bounds that the simulated sources count. */
export function knownBounds(): string[] {
  const { pools } = new MemoryBudget({ metrics: { gauge() {} } } as unknown as Ports);
  const counted = globSync('*/src/**/*.ts', { cwd: PACKAGES })
    .filter((path) => !NOT_SIMULATED.test(path))
    .flatMap((path) =>
      Array.from(readFileSync(join(PACKAGES, path), 'utf8').matchAll(COUNTED_BOUND), ([, name]) => name!),
    );
  return [...new Set([...pools.map(({ name }) => name), ...counted])].sort();
}
