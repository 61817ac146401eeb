import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { longTests } from './long-tests.ts';

test('every file that CI leaves to verify exists', () => {
  expect(longTests.filter((path) => !existsSync(new URL(`../${path}`, import.meta.url)))).toEqual([]);
});
