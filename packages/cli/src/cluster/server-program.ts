import { existsSync } from 'node:fs';
import { isCurrent } from '@moldau/core/is-current';
import { installation } from '../installation.ts';

export { isCurrent };

/**
 * Returns the entry point of a node. The bundle from `scripts/bundle.ts` loads three times as fast as the sources,
 * which are used only if the bundle is out of date. The published package `moldau` contains no sources.
 */
export function serverProgram(): URL {
  const packed = new URL('lib/server.js', installation);
  if (existsSync(packed)) return packed;
  const sources = new URL('main.ts', import.meta.resolve('@moldau/server'));
  const bundle = new URL('../dist/main.js', sources);
  return isCurrent(bundle) ? bundle : sources;
}
