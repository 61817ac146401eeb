import type { LeaderEpoch, Offset, ProducerId, Timestamp } from '@moldau/core';
import { type BatchToEncode, baseOffset, encodeBatch, nextOffset, recordCountOf } from '@moldau/records';
import { expect, test } from 'vitest';
import { type BatchRules, selectBatches } from './source-batches.ts';

function batch(base: number, epoch = 3, fields: Partial<BatchToEncode> = {}): Buffer {
  const records = [0, 1].map(() => ({ timestamp: 5 as Timestamp, key: null, value: Buffer.from('value') }));
  return encodeBatch({ records, baseOffset: base as Offset, leaderEpoch: epoch as LeaderEpoch, ...fields });
}

function select(batches: readonly Buffer[], rules: Partial<BatchRules> = {}) {
  const { runs, stop } = selectBatches(Buffer.concat(batches), {
    endOffset: 10 as Offset,
    mayOverlap: false,
    sourceLeaderEpoch: 4 as LeaderEpoch,
    sourceHighWatermark: (2 ** 50) as Offset,
    mayMissDeletions: false,
    hasOpenTransaction: () => false,
    ...rules,
  });
  const ranges = runs.map(({ from, next, sourceEpoch }) => `${from}-${next} in ${sourceEpoch}`);
  return { runs, ranges, stop: typeof stop === 'object' ? `${stop.reason} at ${stop.offset}` : stop };
}

test('batches are grouped by epoch, up to a partial batch or one of a later leader', () => {
  const whole = [batch(10), batch(12), batch(14, 4)];
  const ranges = ['10-14 in 3', '14-16 in 4'];
  expect(select([...whole, batch(16, 4).subarray(0, 70)])).toMatchObject({ ranges, stop: undefined });
  expect(select([...whole, batch(16, 5)])).toMatchObject({ ranges, stop: 'later-epoch' });
});

test('a gap gets fillers of at most 2^31 offsets, in the epoch of the batch after it', () => {
  const base = 2 ** 31 + 20;
  const { runs, ranges } = select([batch(10), batch(base, 4)]);
  expect(ranges).toEqual(['10-12 in 3', `12-${base + 2} in 4`]);
  expect(runs[1]!.pieces.map((piece) => [baseOffset(piece), nextOffset(piece), recordCountOf(piece)])).toEqual([
    [12, 2 ** 31 + 12, 0],
    [2 ** 31 + 12, base, 0],
    [base, base + 2, 2],
  ]);
  expect(select([batch(2 ** 45)]).stop).toBe('unsupported at 10');
});

test('offsets that go back or beyond the high watermark are corrupt, and only an empty log may begin inside a batch', () => {
  expect(select([batch(10), batch(11)]).stop).toBe('corrupt at 12');
  expect(select([batch(8)]).stop).toBe('corrupt at 10');
  expect(select([batch(20)], { sourceHighWatermark: 20 as Offset }).stop).toBe('corrupt at 10');
  expect(select([batch(9)]).stop).toBe('overlap');
  expect(select([batch(9)], { mayOverlap: true }).ranges).toEqual(['10-11 in 3']);
});

test('a gap inside a batch may hide a deletion too', () => {
  const rules = { mayMissDeletions: true };
  expect(select([batch(10), batch(12, 3, { lastOffsetDelta: 2 })], rules).stop).toBe('deletions-missed at 12');
});

test('a transactional producer id that a number cannot hold is unsupported', () => {
  const producer = { producerId: (2 ** 60) as ProducerId, producerEpoch: 0, baseSequence: 0 };
  expect(select([batch(10, 3, producer)]).stop).toBe(undefined);
  expect(select([batch(10, 3, { ...producer, transactional: true })]).stop).toBe('unsupported at 10');
});

test('a control batch that cannot be decoded is corrupt', () => {
  expect(select([batch(10, 3, { control: true })]).stop).toBe('corrupt at 10');
});
