import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { sharedProject } from './shared-project.ts';

const project = sharedProject();

test.each([
  ['import', 'import'],
  ['require', 'require'],
  ['import', 'require'],
])("an aggregate runs on disk and throws the SDK's errors: %s of the SDK, %s of the library", async (...ways) => {
  const { stdout } = await promisify(execFile)(process.execPath, ['aggregate.mjs', ...ways], { cwd: project });
  expect(stdout).toBe('1 3 6');
});
