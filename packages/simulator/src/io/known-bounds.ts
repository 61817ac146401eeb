import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const PACKAGES = join(import.meta.dirname, '../../..');
const BOUND = /(?:countBoundReached\([\w.#]+, |new MemoryPool\()'([^']+)'/g;

/** The names of the bounds in the sources that the simulator runs, which are those outside the `io` folders. */
export function knownBounds(): string[] {
  const paths = globSync('*/src/**/*.ts', { cwd: PACKAGES }).filter(
    (path) => !/\/(io|testing|mutants)\/|\.test\.ts$/.test(path),
  );
  const sources = paths.map((path) => readFileSync(join(PACKAGES, path), 'utf8'));
  return [...new Set(sources.flatMap((source) => Array.from(source.matchAll(BOUND), ([, name]) => name!)))].sort();
}
