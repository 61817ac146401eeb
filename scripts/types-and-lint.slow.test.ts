// `npm run types` and `npm run lint` run the same checks.
import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { writeSnippetProject } from './doc-snippets.ts';
import { compileDeclarations } from './pack/build-types.ts';

const root = dirname(import.meta.dirname);

/** Returns a program's output if it fails, and otherwise an empty string. */
function complaints(program: string, ...args: string[]): string {
  const done = spawnSync(program, args, { cwd: root, encoding: 'utf8' });
  return done.status === 0 ? '' : `${done.error ?? ''}${done.stdout}${done.stderr}`;
}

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
