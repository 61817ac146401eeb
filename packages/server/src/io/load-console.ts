import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { isCurrent } from '@moldau/core/is-current';
import type { ConsoleOptions, openConsole, ServeConsole } from './console/serve-console.ts';

/** Loads the console, which is in no bundle of the node: one that nobody visits never reads it. */
export async function loadConsole(options: Omit<ConsoleOptions, 'workerProgram'>): Promise<ServeConsole> {
  const file = placeOf('serve-console');
  // A test runner may have no `import` for a bundle, and sources are too many to be read in one turn of the loop.
  const loaded: { openConsole: typeof openConsole } = file.pathname.endsWith('.cjs')
    ? createRequire(file)(fileURLToPath(file))
    : await import(file.href);
  return loaded.openConsole({ ...options, workerProgram: fileURLToPath(placeOf('console-worker')) });
}

/** In the package, else in the checkout as a bundle, else as sources. */
function placeOf(program: string): URL {
  const packed = new URL(`../../../../lib/${program}.cjs`, import.meta.url);
  if (existsSync(packed)) return packed;
  const bundle = new URL(`../../dist/console/${program}.cjs`, import.meta.url);
  return isCurrent(bundle) ? bundle : new URL(`console/${program}.ts`, import.meta.url);
}
