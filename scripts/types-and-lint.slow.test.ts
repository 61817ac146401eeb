// `npm run types` and `npm run lint` run the same checks.
import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { writeSnippetProject } from './doc-snippets.ts';

const root = dirname(import.meta.dirname);

/** Returns a program's output if it fails, and otherwise an empty string. */
function complaints(program: string, ...args: string[]): string {
  const done = spawnSync(program, args, { cwd: root, encoding: 'utf8' });
  return done.status === 0 ? '' : `${done.error ?? ''}${done.stdout}${done.stderr}`;
}

test('the code passes the type check', () => {
  expect(complaints('tsc')).toBe('');
});

test('the snippets in the docs compile with the published declarations, in a project of tsc --init', () => {
  expect(complaints('tsc', '-p', writeSnippetProject(root))).toBe('');
});

test('the console passes the type check for a browser', () => {
  expect(complaints('tsc', '-p', 'packages/console/web')).toBe('');
});

test('the code is formatted and free of warnings', () => {
  expect(complaints('biome', 'check', '--error-on-warnings', '--colors=off', '.')).toBe('');
});
