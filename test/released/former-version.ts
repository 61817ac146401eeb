import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');

/** The last version that writes format 4. */
const COMMIT = '680003d';

/** It loads prom-client some seconds after its start. Today's libraries lack that, and no test asks it for metrics. */
const NO_METRICS = 'export class PrometheusMetrics { count() {} duration() {} gauge() { return () => {}; } }';

/** False in a copy without its history. */
export const hasFormerVersion = spawnSync('git', ['cat-file', '-e', `${COMMIT}^{commit}`], { cwd: root }).status === 0;

/** Unpacks its sources into a new directory, beside today's libraries. Returns the program of a node. */
export function unpackFormerVersion(directory: string): string {
  mkdirSync(directory);
  const archive = join(directory, 'sources.tar');
  execFileSync('git', ['archive', '--output', archive, COMMIT, 'package.json', 'packages', 'protos'], { cwd: root });
  execFileSync('tar', ['-xf', archive, '-C', directory]);
  writeFileSync(join(directory, 'packages/server/src/io/prometheus-metrics.ts'), NO_METRICS);
  symlinkSync(join(root, 'node_modules'), join(directory, 'node_modules'));
  for (const name of readdirSync(join(directory, 'packages'))) {
    const links = join('packages', name, 'node_modules');
    // They are relative, so its packages find each other and not today's.
    if (existsSync(join(root, links)))
      cpSync(join(root, links), join(directory, links), { recursive: true, verbatimSymlinks: true });
  }
  return join(directory, 'packages/server/src/main.ts');
}
