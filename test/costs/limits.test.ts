import { expect, test } from 'vitest';
import { offLimits } from './limits.ts';

test('a count must equal its limit, and an operation without a limit must not occur', () => {
  const limits = { write: [2, 'head and body'] } as const;
  expect(offLimits({ write: 2 }, limits)).toEqual([]);
  expect(offLimits({ write: 3 }, limits)).toEqual([
    expect.stringMatching(/3 is above its limit of 2 \(head and body\)/),
  ]);
  expect(offLimits({}, limits)).toEqual([expect.stringMatching(/0 is below its limit of 2; lower the limit/)]);
  expect(offLimits({ write: 2, fstat: 1 }, limits)).toEqual([expect.stringMatching(/^fstat: 1 is above/)]);
});
