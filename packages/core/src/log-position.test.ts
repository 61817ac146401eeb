import { expect, test } from 'vitest';
import { lacksTombstones, markAfter, truncationBelow } from './log-position.ts';

test.each([
  ['above the position', 5, 20, 0, 'none'],
  ['below the position', 5, 9, 0, 'certain'],
  ['below the position of a compacted log', 5, 9, 50, 'certain'],
  ['of the whole epoch', 4, 20, 0, 'certain'],
  ['of an epoch that compaction may have removed', 4, 20, 10, 'possible'],
  ['of the whole epoch, on a broker that reports no compaction', 4, 20, undefined, 'possible'],
  ['of the whole log', 5, 0, undefined, 'certain'],
  ['of a log whose first epochs compaction may have removed', 5, 0, 10, 'possible'],
])('a truncation %s', (_, epoch, endOffset, gapsBelow, expected) => {
  const divergence = { epoch, endOffset, logStartOffset: 0, gapsBelow };
  expect(truncationBelow({ offset: 10, lastEpoch: 5 }, divergence)).toBe(expected);
});

test('a reader needs the tombstones that a less compacted replica has not applied', () => {
  const first = markAfter(undefined, { compactedTo: 50 });
  expect(lacksTombstones({ offset: 10, compactedTo: markAfter(first, { compactedTo: 80 }) }, 50)).toBe(false);
  expect(lacksTombstones({ offset: 10, compactedTo: markAfter(first, { compactedTo: 80 }) }, 51)).toBe(true);
  expect(lacksTombstones({ offset: 10, compactedTo: markAfter(first, { compactedTo: 20 }) }, 50)).toBe(true);
});
