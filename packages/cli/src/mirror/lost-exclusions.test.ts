import type { MirrorOptions, MirrorPlan } from '@moldau/client';
import { expect, test } from 'vitest';
import { lostExclusions } from './lost-exclusions.ts';

test('a pattern that the same command adds again or removes is not named as dropped', () => {
  const before = { exclude: [], excludeGroups: ['audit', 'billing', 'test'] } as unknown as MirrorOptions;
  const changes = { excludeGroups: [], add: { excludeGroups: ['billing'] }, remove: { excludeGroups: ['test'] } };
  const plan: MirrorPlan = { sourceClusterId: 'source', topics: [], groups: ['audit', 'test'], warnings: [] };
  expect(lostExclusions(before, changes, plan)).toContain(
    "drops 'audit', so the mirror would also copy these groups: audit;",
  );
});
