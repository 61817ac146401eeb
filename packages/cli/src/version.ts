import { readFileSync } from 'node:fs';
import { installedCommit } from '@moldau/core/installed-commit';
import { installation } from './installation.ts';

/** Returns the version, and the commit if it is known, as in `0.2.0 (9f8fedd2c1a4)`. */
export function version(): string {
  const { version } = JSON.parse(readFileSync(new URL('package.json', installation), 'utf8')) as { version: string };
  const commit = installedCommit();
  return commit === undefined ? version : `${version} (${commit})`;
}
