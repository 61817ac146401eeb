import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { tarballs } from './tarballs.ts';

/** A project of somebody who has never seen the checkout, with our packages in it and these. */
export function newProject(...others: string[]): string {
  const project = mkdtempSync(join(tmpdir(), 'moldau-project-'));
  writeFileSync(join(project, 'package.json'), '{ "name": "shop", "private": true }');
  const words = [
    'install',
    '--prefer-offline',
    '--no-audit',
    '--no-fund',
    '--loglevel=error',
    ...tarballs(),
    ...others,
  ];
  execFileSync('npm', words, { cwd: project, stdio: ['ignore', 'ignore', 'inherit'] });
  return project;
}
