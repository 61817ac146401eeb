import { expect, test } from 'vitest';
import { compactionColumns, compactionFailures } from './compaction-columns.ts';

const never = { dirtyBytes: 0, cleanBytes: 0, lastCompactedMs: -1, savedBytes: 0, error: '' };

test('shows the dirty ratio, the time of the last compaction and the bytes saved', () => {
  const state = { dirtyBytes: 250, cleanBytes: 750, lastCompactedMs: 0, savedBytes: 2_500_000, error: '' };
  expect(compactionColumns(state)).toEqual(['25 %', '1970-01-01T00:00:00.000Z', '2.5 MB']);
  expect(compactionColumns(never)).toEqual(['-', 'never', '0 B']);
  expect(compactionColumns(undefined)).toEqual(['', '', '']);
});

test('names the partitions that could not be compacted', () => {
  const state = { topic: 'web', logStartOffset: 0, highWatermark: 0, logEndOffset: 0, bytes: 0, replicas: [] };
  const described = [never, { ...never, error: 'no room' }, undefined].map((compaction, partition) => ({
    ...state,
    partition,
    compaction,
    error: undefined,
  }));
  expect(compactionFailures(described)).toEqual(['partition 1 cannot be compacted: no room']);
});
