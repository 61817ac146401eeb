import { expect, test } from 'vitest';
import { nextAttempt } from './node-restarter.ts';

test('restarts of a crashing node back off, and the back-off resets after a long run', () => {
  const starts: number[] = [];
  let last: ReturnType<typeof nextAttempt>;
  for (let now = 0; now < 200_000; now += 250) {
    const attempt = nextAttempt(last, now);
    if (attempt !== undefined) starts.push(now / 1000);
    last = attempt ?? last;
  }
  expect(starts).toEqual([0, 1, 3, 7, 15, 31, 63, 123, 183]);
  expect(nextAttempt(last, 400_000)).toEqual({ at: 400_000, pauseMs: 1000 });
});
