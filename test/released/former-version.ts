import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');

/** The last commit that writes each of these formats. */
const COMMITS = { 4: '680003d', 6: 'b95e493' };

/** False in a copy without its history. */
export const hasFormerVersion = Object.values(COMMITS).every(
  (commit) => spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: root }).status === 0,
);

/**
 * Unpacks the version that writes `format` into a new directory, beside today's libraries. Returns the program of a
 * node.
 */
export function unpackFormerVersion(directory: string, format: keyof typeof COMMITS = 4): string {
  mkdirSync(directory);
  const archive = join(directory, 'sources.tar');
  const sources = ['package.json', 'packages', 'protos'];
  execFileSync('git', ['archive', '--output', archive, COMMITS[format], ...sources], { cwd: root });
  execFileSync('tar', ['-xf', archive, '-C', directory]);
  symlinkSync(join(root, 'node_modules'), join(directory, 'node_modules'));
  for (const name of readdirSync(join(directory, 'packages'))) {
    const links = join('packages', name, 'node_modules');
    // They are relative, so its packages find each other and not today's.
    if (existsSync(join(root, links)))
      cpSync(join(root, links), join(directory, links), { recursive: true, verbatimSymlinks: true });
  }
  // Only the version of format 4 needs it.
  symlinkSync(
    join(root, 'scripts/node_modules/prom-client'),
    join(directory, 'packages/server/node_modules/prom-client'),
  );
  return join(directory, 'packages/server/src/main.ts');
}
