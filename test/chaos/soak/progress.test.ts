import { expect, test } from 'vitest';
import { Progress } from './progress.ts';

test('a counter stalls if it never rises, or stops rising', () => {
  const progress = new Progress(100);
  progress.watch('dead', () => 0, 0);
  progress.watch('stuck', () => 5, 0);
  expect([50, 101, 151].map((now) => progress.stalled(now))).toEqual([[], ['dead'], ['dead', 'stuck']]);
  expect(progress.idle).toEqual(['dead']);
});
