import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { installation } from './installation.ts';

/** Returns the version, and in a checkout also the commit, as in `0.2.0 (9f8fedd2c1a4)`. */
export function version(): string {
  const { version } = JSON.parse(readFileSync(new URL('package.json', installation), 'utf8')) as { version: string };
  const commit = existsSync(new URL('.git', installation)) ? commitOf(fileURLToPath(installation)) : undefined;
  return commit === undefined ? version : `${version} (${commit})`;
}

function commitOf(folder: string): string | undefined {
  try {
    const git = ['-C', folder, 'rev-parse', '--short=12', 'HEAD'];
    return execFileSync('git', git, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();
  } catch {
    return undefined; // git is not installed, or the repository has no commit
  }
}
