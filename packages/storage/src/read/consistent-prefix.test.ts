import { stampBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { batchOf, offsetsOf } from '../testing/sample-batches.ts';
import { at, inEpoch } from '../testing/sample-log.ts';
import { Chunk } from './batch-cache.ts';
import { consistentPrefix } from './consistent-prefix.ts';

const log = { startOffset: at(0), gapsBelow: at(0), epochAt: () => inEpoch(1) };

test.each([8, 11, 14])(
  'a batch whose base offset reads %i instead of 12 is excluded, with all later ones',
  (corrupted) => {
    const batches = [10, 11, corrupted, 13].map((base) => {
      const batch = batchOf(1);
      stampBatch(batch, 0, at(base), inEpoch(1));
      return batch;
    });
    const part = consistentPrefix(new Chunk(at(10), at(14), Buffer.concat(batches)), at(10), log)!;
    expect([part.next, offsetsOf([part.bytes]).map(([base]) => base)]).toEqual([12, [10, 11]]);
  },
);
