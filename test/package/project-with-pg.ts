import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { OLDEST_PG_VERSION } from '../../scripts/pack/contents.ts';
import { projectWith } from '../kit/package/new-project.ts';
import { tarballs } from '../kit/package/tarballs.ts';
import { isFullRun } from './full-run.ts';

/** Replication uses an undocumented part of `pg`, so the full run tests both ends of the peer range. */
export const PG_VERSIONS = ['8', ...(isFullRun ? [OLDEST_PG_VERSION] : [])];

/** Creates a project for one test, with the tarball of `moldau`, that version of `pg` and the files of `project/`. */
export function projectWithPg(version: string): string {
  const project = projectWith([tarballs()[0]!, `pg@${version}`]);
  onTestFinished(() => rmSync(project, { recursive: true, force: true }));
  cpSync(join(import.meta.dirname, 'project'), project, { recursive: true });
  return project;
}
