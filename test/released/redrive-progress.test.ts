// The metadata that a redrive stores with its group's offsets, in format 13. Never change the fixture's texts.
import type { Uuid } from '@moldau/core';
import { expect, test } from 'vitest';
import type { OffsetRanges } from '../../packages/client/src/redrive/offset-ranges.ts';
import { decodeProgress, encodeProgress } from '../../packages/client/src/redrive/redrive-progress.ts';

const ID = 'q8Zk-3vTQx2_mB7nLw0aYg' as Uuid;

const FIXTURE: [offset: number, metadata: string, handled: OffsetRanges][] = [
  [7, 'redriven:1:q8Zk-3vTQx2_mB7nLw0aYg:7:', [[0, 7]]],
  [0, 'redriven:1:q8Zk-3vTQx2_mB7nLw0aYg:0:5000000000,12', [[5_000_000_000, 5_000_000_012]]],
  [
    3,
    'redriven:1:q8Zk-3vTQx2_mB7nLw0aYg:3:2,1,3,2',
    [
      [0, 3],
      [5, 6],
      [9, 11],
    ],
  ],
];

test.each(FIXTURE)('offset %i with %s is read and written', (offset, metadata, handled) => {
  expect(decodeProgress(ID, { offset, metadata })).toEqual(handled);
  expect(decodeProgress(ID, { offset, metadata: `${metadata}   ` })).toEqual(handled);
  expect(encodeProgress(ID, handled)).toEqual({ offset, metadata });
});

test.each([
  '',
  'redriven:5,1',
  `redriven:2:${ID}:3:2,1`,
  `redriven:1:${ID}:30:2,1`,
  `redriven:1:${ID.toLowerCase()}:3:2,1`,
  `redriven:1:${ID}:3:2,1,3`,
  `redriven:1:${ID}:3:-2,1`,
])('the metadata %j marks no letter', (metadata) => {
  expect(decodeProgress(ID, { offset: 3, metadata })).toEqual([[0, 3]]);
});
