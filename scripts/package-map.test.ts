import { expect, test } from 'vitest';
import { findManifestProblems, type Package, withPackageTable } from './package-map.ts';

/** The problems of one manifest, without its path. */
function problems(name: string, fields: Partial<Package>): string[] {
  const manifest = { name, description: 'A job', isPrivate: true, dependencies: [], ...fields };
  return findManifestProblems([manifest]).map((problem) => problem.replace(/^\S+ /, ''));
}

test('a package depends only on packages below it', () => {
  expect(problems('broker', { dependencies: ['core', 'replication'] })).toEqual([]);
  for (const other of ['server', 'controller', 'attic'])
    expect(problems('broker', { dependencies: [other] })).toEqual([
      `broker may not depend on ${other}, which is not below it in scripts/package-map.ts`,
    ]);
});

test('a package has a layer and a description, and is private', () => {
  expect(problems('attic', {})).toEqual([expect.stringContaining('has no layer')]);
  expect(problems('raft', { description: '' })).toEqual([expect.stringContaining('description')]);
  expect(problems('raft', { isPrivate: false })).toEqual([expect.stringContaining('private')]);
});

test('the generated table replaces only what is between its comments', () => {
  const page = withPackageTable('Before\n<!-- packages: begin -->\nstale\n<!-- packages: end -->\nAfter\n');
  expect(page).toMatch(/^Before\n.*\| \[raft\]\(\S+\) \| [^|]+ \| core \|\n.*After\n$/s);
  expect(page).not.toContain('stale');
  expect(() => withPackageTable('Before\nAfter\n')).toThrow('lost the comments');
});
