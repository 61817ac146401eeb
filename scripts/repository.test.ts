import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { RELEASES } from '../test/kit/clusters/releases.ts';
import { findUnknownInvariants } from './cited-invariants.ts';
import { writeSnippetProject } from './doc-snippets.ts';
import { compileDeclarations } from './pack/build-types.ts';
import { findMisdrawnPackages, findStrayDependencies } from './package-map.ts';
import { findUntidy, sourceFiles } from './tidy.ts';

const root = dirname(import.meta.dirname);

/** Returns a program's output if it fails, and otherwise an empty string. */
function complaints(program: string, ...args: string[]): string {
  const done = spawnSync(program, args, { cwd: root, encoding: 'utf8' });
  return done.status === 0 ? '' : `${done.error ?? ''}${done.stdout}${done.stderr}`;
}

// `npm run types`, `npm run lint` and `node scripts/tidy.ts` run the same checks.
describe('the repository', () => {
  test('the code and the snippets in the docs pass the type check', () => {
    expect(complaints('tsc', '-p', writeSnippetProject(root))).toBe('');
  });

  test('the console passes the type check for a browser', () => {
    expect(complaints('tsc', '-p', 'packages/console/web')).toBe('');
  });

  test('the declarations of the published package compile', () => {
    expect(compileDeclarations().has('client/src/index.d.ts')).toBe(true);
  });

  test('the code is formatted and free of warnings', () => {
    expect(complaints('biome', 'check', '--error-on-warnings', '--colors=off', '.')).toBe('');
  });

  test('the rules of tidy.ts hold', () => {
    expect(findUntidy(sourceFiles(root))).toEqual([]);
  });

  test('packages, pnpm and the docs agree on the dependencies between packages', () => {
    expect(findStrayDependencies(root)).toEqual([]);
  });

  test("the README's diagram has each package above those that it imports", () => {
    const readme = readFileSync(join(root, 'README.md'), 'utf8');
    expect(findMisdrawnPackages(readme)).toEqual([]);
    expect(findMisdrawnPackages(readme.replace('   share   ', '           '))).toHaveLength(1);
    const swapped = readme
      .replace(' mirror   share ', ' broker   share ')
      .replace('controller   broker', 'controller   mirror');
    expect(findMisdrawnPackages(swapped)).toContain('README.md: draw broker above mirror');
  });

  test('no commit since the last release is a fixup that was never squashed', (context) => {
    const log = spawnSync('git', ['log', '--format=%h %s', `${RELEASES[12]}..HEAD`], { cwd: root, encoding: 'utf8' });
    if (log.status !== 0) context.skip('this copy has no history');
    expect(log.stdout.split('\n').filter((line) => /^\w+ (?:fixup|squash|amend)! /.test(line))).toEqual([]);
  });

  test('every invariant that the code cites is explained and guarded', () => {
    expect(findUnknownInvariants(root, sourceFiles(root))).toEqual([]);
  });
});
