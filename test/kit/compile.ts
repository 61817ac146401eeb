import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { cachedFolder, debianPackage, install } from './installation.ts';

/**
 * Compiles C, cached by the contents of the sources, and returns the output path. The first source includes the others.
 */
export async function compile(sources: readonly string[], options: readonly string[]): Promise<string> {
  await debianPackage('gcc libc6-dev', 'cc', '--version');
  const name = basename(sources[0]!, '.c');
  const hash = createHash('sha256').update(options.join());
  for (const source of sources) hash.update(readFileSync(source));
  const folder = await cachedFolder(`${name}-${hash.digest('hex').slice(0, 12)}`, (fresh) =>
    install('cc', ['-O2', '-o', join(fresh, name), sources[0]!, ...options]),
  );
  return join(folder, name);
}
