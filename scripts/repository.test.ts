import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { RELEASES } from '../test/kit/clusters/releases.ts';
import { findUnknownInvariants } from './cited-invariants.ts';
import { findMapProblems } from './index-maps.ts';
import { findManifestProblems, workspacePackages } from './package-map.ts';
import { findUntidy, sourceFiles } from './tidy.ts';

const root = dirname(import.meta.dirname);

describe('the repository', () => {
  test('the rules of tidy.ts hold', () => {
    expect(findUntidy(sourceFiles(root))).toEqual([]);
  });

  test('the manifests are complete, and their dependencies follow the layers', () => {
    expect(findManifestProblems(workspacePackages.values())).toEqual([]);
  });

  test('each package begins with a map whose files exist', () => {
    expect([...workspacePackages.keys()].flatMap((name) => findMapProblems(root, name))).toEqual([]);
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
