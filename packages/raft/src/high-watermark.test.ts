import type { Offset } from '@moldau/core';
import { expect, test } from 'vitest';
import { committedOffset } from './high-watermark.ts';

/** Each row has the voters' flushed offsets, the start of the leader's epoch, and the committed offset. */
const table: readonly [flushed: number[], epochStart: number, committed: number | undefined][] = [
  [[5], 4, 5],
  [[5, 3], 2, 3],
  [[5, 3, 0], 2, 3],
  [[9, 3, 3], 2, 3],
  [[9, 7, 8], 2, 8],
  [[9, 9, -1, -1], 2, undefined],
  [[9, 8, 7, -1, -1], 2, 7],
  [[9, 9, 9, 0, 0], 8, 9],
  // A majority has only records of earlier epochs, so nothing is committed yet (R7).
  [[9, 8, 8], 8, undefined],
  [[9, 9, 2], 8, 9],
  [[8], 8, undefined],
];

test.each(table)(
  'with flushed offsets %j and epoch start %i, the committed offset is %s',
  (flushed, epochStart, committed) => {
    expect(committedOffset(flushed as Offset[], epochStart as Offset)).toBe(committed);
  },
);
