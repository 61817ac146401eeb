import { existsSync } from 'node:fs';
import { isCurrent } from '@moldau/core/is-current';
import { installation } from '../installation.ts';

export { isCurrent };

/**
 * The program of one node. All its modules in one file load in a third of the time that they take one by one;
 * `scripts/bundle.ts` makes that file. Where sources have changed since, the sources themselves are run. The package
 * `moldau` has no sources.
 */
export function serverProgram(): URL {
  const packed = new URL('lib/server.js', installation);
  if (existsSync(packed)) return packed;
  const sources = new URL('main.ts', import.meta.resolve('@moldau/server'));
  const bundle = new URL('../dist/main.js', sources);
  return isCurrent(bundle) ? bundle : sources;
}
