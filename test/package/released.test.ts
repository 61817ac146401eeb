import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../kit/package/tarballs.ts';
import { RUNNER_TIMEOUT, sharedProject } from './shared-project.ts';

const project = sharedProject();

const read = (name: string) => readFileSync(join(root, 'test/released', name), 'utf8');

test('a program written for the first release runs against the installed package', () => {
  const program = read('everything.test.ts')
    .replace('@moldau/client', 'moldau')
    .replace('@moldau/testing', 'moldau/testing');
  writeFileSync(join(project, 'everything.test.ts'), program);
  execFileSync('npx', ['vitest', 'run', 'everything.test.ts', RUNNER_TIMEOUT], {
    cwd: project,
    stdio: ['ignore', 'pipe', 'pipe'],
  }); // throws when a test fails
});

test.each(Object.entries(JSON.parse(read('flags.json')) as Record<string, string>))(
  'moldau %s takes %s',
  (command, flags) => {
    const words = ['node_modules/moldau/bin/moldau.js', ...command.split(' '), '--help'];
    const { stdout } = spawnSync(process.execPath, words, { cwd: project, encoding: 'utf8' });
    for (const flag of flags.split(' ')) expect(stdout).toMatch(new RegExp(`${flag}(?![\\w-])`));
  },
);
