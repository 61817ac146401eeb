import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { debianPackage } from '../conformance/installation.ts';
import { brokenLinks } from './pages.ts';
import { startUp } from './start-up.ts';
import { root, tarballs } from './tarballs.ts';

const TOOLS = ['jest@30', 'typescript@5', 'vitest@5', '@types/node@24'];

const npm = (source: string) => ['npm', 'install', '--no-audit', '--no-fund', '--loglevel=error', source, ...TOOLS];
const pnpm = ['node', join(root, 'scripts/bootstrap.js'), 'pnpm', 'add'];

/** Whatever npm and pnpm were told for this checkout is not for others. */
const { MOLDAU_BOOTSTRAP: _, NODE_DISABLE_COMPILE_CACHE: __, ...environment } = process.env;

beforeAll(() => debianPackage('kcat', 'kcat', '-V'));

describe.each([
  { name: 'npm, from the tarball', commands: () => [npm(tarballs()[0]!)] },
  { name: 'npm, from git', commands: () => [npm(`git+file://${root}`)] },
  {
    name: 'pnpm, from the tarball',
    // jest brings packages with scripts. Ours comes before it, and needs no such word.
    commands: () => [
      [...pnpm, tarballs()[0]!],
      [...pnpm, '--ignore-scripts', ...TOOLS],
    ],
  },
])('$name', ({ commands }) => {
  let project: string;
  const run = (command: string, ...words: string[]) =>
    execFileSync(command, words, {
      cwd: project,
      encoding: 'utf8',
      env: environment,
      stdio: ['ignore', 'pipe', 'pipe'],
    });

  beforeAll(() => {
    project = mkdtempSync(join(tmpdir(), 'moldau-installed-'));
    writeFileSync(join(project, 'package.json'), '{ "name": "shop", "private": true }');
    for (const [command, ...words] of commands()) run(command!, ...words);
    cpSync(join(import.meta.dirname, 'project'), project, { recursive: true });
  });
  afterAll(() => rmSync(project, { recursive: true, force: true }));

  test('the command knows its version, and the links of the README lead somewhere', () => {
    expect(run('node_modules/.bin/moldau', '--version')).toMatch(/^moldau \d/);
    expect(brokenLinks(join(project, 'node_modules/moldau'), 'README.md')).toEqual([]);
  });

  test('the command starts a cluster, and a strict TypeScript program and kcat write and read', async () => {
    run('node_modules/.bin/tsc', '-p', '.');
    const { bootstrap, stop } = await startUp(project);
    onTestFinished(async () => void (await stop()));
    const values = Array.from({ length: 10 }, (_, i) => `tea ${i}`);
    expect(run('node', 'read-and-write.mts', bootstrap).trim().split(',')).toEqual(values);
    const orders = ['-b', bootstrap, '-t', 'orders'];
    execFileSync('kcat', ['-P', ...orders], { input: 'water\n' });
    const read = run('kcat', '-C', '-e', '-q', '-o', 'beginning', ...orders);
    expect(read.trim().split('\n').sort()).toEqual([...values, 'water']);
  });

  test('a test under vitest leaves compiled code for later ones', () => {
    const isKept = () =>
      readdirSync(join(project, 'node_modules/moldau'), { recursive: true }).some((name) =>
        /cluster\.cjs\..*\.cache$/.test(String(name)),
      );
    expect(isKept()).toBe(false);
    run('node_modules/.bin/vitest', 'run', 'vitest.test.mjs');
    expect(isKept()).toBe(true);
  });

  test.each([
    ['node:test', 'node', ['--test', 'node.test.mjs']],
    ['vitest', 'node_modules/.bin/vitest', ['run', 'vitest.test.mjs']],
    ['jest', 'node_modules/.bin/jest', ['jest.test.js']],
  ])('a cluster of three brokers starts under %s, and the process ends by itself', (_, command, words) => {
    run(command, ...words); // throws when a test fails
  });
});
