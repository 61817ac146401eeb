import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, inject } from 'vitest';

/** For vitest and jest inside a project. Their default of 5 s is too short while other test files fill the machine. */
export const RUNNER_TIMEOUT = '--testTimeout=60000';

/** Creates a project with the files of `project/` for one test file. It must not change `node_modules`, which all of them share. */
export function sharedProject(): string {
  const project = mkdtempSync(join(tmpdir(), 'moldau-project-'));
  afterAll(() => rmSync(project, { recursive: true, force: true }));
  writeFileSync(join(project, 'package.json'), '{ "name": "shop", "private": true }');
  symlinkSync(join(inject('sharedInstallation'), 'node_modules'), join(project, 'node_modules'));
  cpSync(join(import.meta.dirname, 'project'), project, { recursive: true });
  return project;
}
