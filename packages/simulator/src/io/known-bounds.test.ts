import { expect, test } from 'vitest';
import { knownBounds } from './known-bounds.ts';

test('the known bounds are the pools and the names that the sources count', () => {
  const some = ['writes', 'responses-of-fast-clients', 'stalled-client', 'catch-up', 'disk-reads'];
  expect(knownBounds()).toEqual(expect.arrayContaining(some));
  for (const bound of knownBounds()) expect(bound).toMatch(/^[a-z-]+$/);
});
