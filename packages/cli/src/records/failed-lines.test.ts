import { expect, test } from 'vitest';
import { FailedLines } from './failed-lines.ts';

test('reports every failed line: a new reason at once, and the other lines together at the end', () => {
  let written = '';
  const failed = new FailedLines((text) => {
    written += text;
  });
  for (const line of [1, 4, 8, 9, 5, 6]) failed.add(line, 'too large');
  failed.add(7, 'no key separator');
  expect(written).toBe('line 1: too large\nline 7: no key separator\n');
  failed.add(2, 'no key separator');
  failed.add(7, 'too large');
  written = '';
  failed.flush();
  failed.flush();
  expect(written).toBe('also lines 4 to 9: too large\nalso line 2: no key separator\n');
  expect(failed.count).toBe(9);
});
