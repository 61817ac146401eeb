import type { Uuid } from '@moldau/core';
import { drillClusterId } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { summaryLines } from './recover.ts';

test('a drill of some nodes is not advised to replace the others', () => {
  const original = 'Y2x1c3Rlci1pZC0xMjM0NQ' as Uuid;
  const summary = { quorumId: 'q', chosen: 1, joinAddress: 'one:9093', survivors: [1], lost: [2, 3], topics: [] };
  const text = (clusterId: Uuid) => [...summaryLines({ ...summary, clusterId }, true)].join('\n');
  expect(text(original)).toContain('start empty nodes');
  expect(text(drillClusterId(original))).not.toContain('empty node');
  expect(text(drillClusterId(original))).toContain('moldau doctor');
});
