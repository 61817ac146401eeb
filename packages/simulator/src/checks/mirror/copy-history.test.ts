import type { Offset } from '@moldau/core';
import { expect, test } from 'vitest';
import { SOURCE_TOPICS } from '../../source/source-topics.ts';
import { type AppendedBatch, CopyHistory } from './copy-history.ts';

function batch(from: number, upTo = from + 1): AppendedBatch {
  return {
    baseOffset: from as Offset,
    endOffset: upTo as Offset,
    hasRecords: true,
    source: undefined,
    open: new Map(),
  };
}

/** The base offsets in the history after one leader has committed offsets 0 to 4, and the next one `batches`. */
function afterLeaderChange(batches: readonly AppendedBatch[], gapsBelow: number): number[] {
  const history = new CopyHistory(SOURCE_TOPICS.compacted, 0);
  history.commit([batch(0), batch(1), batch(2), batch(3), batch(4)], 0);
  history.commit(batches, gapsBelow);
  return history.batches.map(({ baseOffset }) => baseOffset);
}

test('a batch that the new leader lacks stays in the history only if compaction can have removed it', () => {
  const batches = [batch(0), batch(2), batch(4)];
  expect(afterLeaderChange(batches, 0)).toEqual([0, 2, 4]);
  expect(afterLeaderChange(batches, 2)).toEqual([0, 1, 2, 4]);
});

test('a batch of the new leader replaces the batches at its offsets, also in the compacted part', () => {
  expect(afterLeaderChange([batch(1, 4)], 5)).toEqual([0, 1, 4]);
});
