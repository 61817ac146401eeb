import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { checksOf } from '@moldau/core/is-current';
import { nextIteration } from './process/next-iteration.ts';
import type { WorkerPrograms } from './worker/worker-process.ts';

const CHECKS_AT_ONCE = 50;

interface Programs {
  readonly console: typeof import('./console/serve-console.ts');
  readonly registry: typeof import('./registry/serve-registry.ts');
}

/**
 * Loads the console or the schema registry, which are bundled separately so that a node loads them only on demand. They
 * are built in small parts (scripts/bundle-in-parts.ts), and each part loads in its own event-loop iteration.
 */
export async function loadLate<Name extends keyof Programs>(
  name: Name,
): Promise<{ readonly program: Programs[Name]; readonly workerPrograms: WorkerPrograms }> {
  const built = await findBundle(`serve-${name}.cjs`);
  const urlOf = (path: string) =>
    built === undefined ? new URL(`${path}.ts`, import.meta.url) : new URL(`${basename(path)}.cjs`, built);
  let program: Programs[Name] | undefined;
  if (built === undefined) program = await import(urlOf(`${name}/serve-${name}`).href);
  else {
    const load = createRequire(built); // a test runner may be unable to `import` a bundle
    for (const part of load(`./serve-${name}.json`) as string[]) {
      await nextIteration();
      program = load(part);
    }
  }
  await nextIteration();
  const thread = fileURLToPath(urlOf('worker/worker-thread'));
  return { program: program!, workerPrograms: { thread, worker: fileURLToPath(urlOf(`${name}/${name}-worker`)) } };
}

/** Looks in the npm package and in the checkout. Returns undefined if it is missing or older than the sources. */
async function findBundle(file: string): Promise<URL | undefined> {
  const packed = new URL(`../../../../lib/${file}`, import.meta.url);
  if (existsSync(packed)) return packed;
  const bundle = new URL(`../../dist/console/${file}`, import.meta.url);
  let checks = 0;
  for (const isCurrent of checksOf(bundle)) {
    if (!isCurrent) return undefined;
    if (checks++ % CHECKS_AT_ONCE === 0) await nextIteration();
  }
  return bundle;
}
