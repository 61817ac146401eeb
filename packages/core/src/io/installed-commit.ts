import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The commit of this installation: a checkout's `HEAD`, or the one that a package was built from. */
export function installedCommit(): string | undefined {
  try {
    const installation = new URL('../../../../', import.meta.url);
    if (!existsSync(new URL('.git', installation)))
      return (JSON.parse(readFileSync(new URL('package.json', installation), 'utf8')) as { gitHead?: string }).gitHead;
    const git = ['-C', fileURLToPath(installation), 'rev-parse', '--short=12', 'HEAD'];
    return execFileSync('git', git, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();
  } catch {
    return undefined; // git is not installed, or an application has bundled these modules.
  }
}
