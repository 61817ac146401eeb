import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { tarballs } from './tarballs.ts';

/** Creates a project outside the checkout, and installs Moldau's packages and the given ones. */
export function newProject(...others: string[]): string {
  return projectWith([...tarballs(), ...others]);
}

/** Creates a project outside the checkout with only these packages or tarballs. */
export function projectWith(packages: readonly string[]): string {
  const project = mkdtempSync(join(tmpdir(), 'moldau-project-'));
  writeFileSync(join(project, 'package.json'), '{ "name": "shop", "private": true }');
  const words = ['install', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error', ...packages];
  execFileSync('npm', words, { cwd: project, stdio: ['ignore', 'ignore', 'inherit'] });
  return project;
}
