import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');

/** The last version that writes format 4. */
const COMMIT = '680003d';

/** False in a copy without its history. */
export const hasFormerVersion = spawnSync('git', ['cat-file', '-e', `${COMMIT}^{commit}`], { cwd: root }).status === 0;

/** Unpacks its sources into a new directory, beside today's libraries. Returns the program of a node. */
export function unpackFormerVersion(directory: string): string {
  mkdirSync(directory);
  const archive = join(directory, 'sources.tar');
  execFileSync('git', ['archive', '--output', archive, COMMIT, 'package.json', 'packages', 'protos'], { cwd: root });
  execFileSync('tar', ['-xf', archive, '-C', directory]);
  symlinkSync(join(root, 'node_modules'), join(directory, 'node_modules'));
  for (const name of readdirSync(join(directory, 'packages'))) {
    const links = join('packages', name, 'node_modules');
    // They are relative, so its packages find each other and not today's.
    if (existsSync(join(root, links)))
      cpSync(join(root, links), join(directory, links), { recursive: true, verbatimSymlinks: true });
  }
  // Only that version needs it.
  symlinkSync(
    join(root, 'scripts/node_modules/prom-client'),
    join(directory, 'packages/server/node_modules/prom-client'),
  );
  return join(directory, 'packages/server/src/main.ts');
}
