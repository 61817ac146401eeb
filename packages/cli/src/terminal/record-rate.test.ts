import { expect, test, vi } from 'vitest';
import { RecordRate } from './record-rate.ts';

test('the rate and the remaining time come from the last seconds', () => {
  const clock = vi.spyOn(performance, 'now');
  const rate = new RecordRate();
  const at = (seconds: number, done: number) => {
    clock.mockReturnValue(seconds * 1000);
    return rate.describe(done, 12_000);
  };
  expect([at(0, 0), at(2, 2000), at(22, 4000), at(42, 4000)]).toEqual([
    '',
    ', 1000/s, 12s left',
    ', 100/s, 2m left',
    '',
  ]);
});
