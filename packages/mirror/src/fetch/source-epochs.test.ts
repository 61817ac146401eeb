import type { LeaderEpoch, Offset } from '@moldau/core';
import type { SourceEpoch } from '@moldau/metadata';
import { expect, test } from 'vitest';
import type { BatchRun } from './source-batches.ts';
import { announce, isAnnounced, lastSourceEpoch } from './source-epochs.ts';

const entry = (leaderEpoch: number, startOffset: number, sourceEpoch: number) =>
  ({ leaderEpoch, startOffset, sourceEpoch }) as SourceEpoch;
const run = (from: number, next: number, sourceEpoch: number) =>
  ({ from, next, sourceEpoch, pieces: [] as Buffer[] }) as BatchRun;

/** A log whose batches were all appended in one leader epoch. */
function log(leaderEpoch: number, highWatermark: number, endOffset: number) {
  const offsets = { startOffset: 0 as Offset, highWatermark: highWatermark as Offset, endOffset: endOffset as Offset };
  return { ...offsets, epochAt: () => leaderEpoch as LeaderEpoch };
}

const entries = [entry(1, 0, 4), entry(1, 100, 5), entry(1, 200, 7), entry(2, 160, 8)];

test('a leader that returns with its own batches ignores what its short-lived successor announced', () => {
  expect(lastSourceEpoch(entries, log(1, 150, 250))).toBe(7);
  expect(lastSourceEpoch(entries, log(1, 150, 200))).toBe(5);
  expect(lastSourceEpoch(entries, log(2, 150, 250))).toBe(8);
  expect(lastSourceEpoch(entries, log(3, 150, 250))).toBe(-1);
});

test('each leader announces its own runs, even in a source epoch that its predecessor knew', () => {
  expect(isAnnounced(entries, 1 as LeaderEpoch, run(120, 200, 5))).toBe(true);
  expect(isAnnounced(entries, 1 as LeaderEpoch, run(120, 201, 5))).toBe(false);
  expect(isAnnounced(entries, 3 as LeaderEpoch, run(250, 260, 7))).toBe(false);
});

test('an announcement keeps the entries from that of the last committed record on', () => {
  const announced = announce(entries, 3 as LeaderEpoch, [run(250, 260, 7)], log(1, 150, 250));
  expect(announced).toEqual([...entries.slice(1), entry(3, 250, 7)]);
});
