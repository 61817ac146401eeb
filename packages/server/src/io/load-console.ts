import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { checksOf } from '@moldau/core/is-current';
import type { ConsoleOptions, openConsole, ServeConsole } from './console/serve-console.ts';
import { nextIteration } from './process/next-iteration.ts';

const CHECKS_AT_ONCE = 50;

/**
 * Loads the console, which is a separate bundle so that a node loads it only on demand. It is built in small parts
 * (scripts/bundle-in-parts.ts), and each part loads in its own event-loop iteration.
 */
export async function loadConsole(options: Omit<ConsoleOptions, 'workerPrograms'>): Promise<ServeConsole> {
  const built = await builtConsole();
  const urlOf = (program: string) =>
    built === undefined ? new URL(`console/${program}.ts`, import.meta.url) : new URL(`${program}.cjs`, built);
  let loaded: { openConsole: typeof openConsole } | undefined;
  if (built === undefined) loaded = await import(urlOf('serve-console').href);
  else {
    const load = createRequire(built); // a test runner may be unable to `import` a bundle
    for (const part of load('./serve-console.json') as string[]) {
      await nextIteration();
      loaded = load(part);
    }
  }
  await nextIteration();
  const [thread, worker] = [fileURLToPath(urlOf('worker-thread')), fileURLToPath(urlOf('console-worker'))];
  return await loaded!.openConsole({ ...options, workerPrograms: { thread, worker } });
}

/**
 * Finds the bundle in the npm package or in the checkout. Returns undefined if it is missing or older than the sources.
 */
async function builtConsole(): Promise<URL | undefined> {
  const packed = new URL('../../../../lib/serve-console.cjs', import.meta.url);
  if (existsSync(packed)) return packed;
  const bundle = new URL('../../dist/console/serve-console.cjs', import.meta.url);
  let checks = 0;
  for (const isCurrent of checksOf(bundle)) {
    if (!isCurrent) return undefined;
    if (checks++ % CHECKS_AT_ONCE === 0) await nextIteration();
  }
  return bundle;
}
