import { expect, it } from 'vitest';
import type { PartitionCopy } from './partition-copy.ts';
import { markerAt, recordsAt, resumedCopy, scriptedLogs } from './testing/scripted-logs.ts';
import { translateOffset } from './translate-offset.ts';

const SOURCE = [recordsAt({ 0: 'a', 1: 'b', 2: 'c' }), markerAt(3), recordsAt({ 4: 'd', 5: 'e' })];
const TARGET = [
  recordsAt({ 0: 'a' }),
  markerAt(1),
  recordsAt({ 2: 'b' }),
  markerAt(3),
  recordsAt({ 4: 'c', 5: 'd', 6: 'e' }),
];
const END = { sourceOffset: 6, targetOffset: 7 };

async function translate(
  source: Buffer[],
  target: Buffer[],
  copy: PartitionCopy,
  offsets: number[],
): Promise<number[]> {
  const { brokers, client } = scriptedLogs([source, target]);
  await brokers.run(client.metadata(null));
  const all = offsets.map((offset) => translateOffset({ source: client, target: client }, copy, offset));
  return await brokers.run(Promise.all(all));
}

it('skips the markers of both sides, and gives a group that is ahead the end of the copy', async () => {
  expect(await translate(SOURCE, TARGET, resumedCopy(END), [0, 1, 2, 3, 4, 5, 6, 99])).toEqual([
    0, 1, 3, 5, 5, 6, 7, 7,
  ]);
});

it('is too low, never too high, after either side has removed records', async () => {
  expect(await translate(SOURCE.slice(1), TARGET, resumedCopy(END), [5])).toEqual([1]);
  expect(await translate(SOURCE, TARGET.slice(3), resumedCopy(END), [5])).toEqual([5]);
});

it('is exact on a compacted topic whose records are still the copied ones', async () => {
  const copy = resumedCopy({ sourceOffset: 6, targetOffset: 3 }, { isSourceCompacted: true });
  const source = [recordsAt({ 1: 'b', 4: 'd', 5: 'e' })];
  expect(await translate(source, [recordsAt({ 0: 'b', 1: 'd', 2: 'e' })], copy, [2, 5])).toEqual([1, 2]);
});

it('falls back to the checkpoint if the leader has records that another replica had compacted before the copy', async () => {
  const copy = resumedCopy({ sourceOffset: 6, targetOffset: 3 }, { isSourceCompacted: true });
  expect(await translate(SOURCE, [recordsAt({ 0: 'b', 1: 'd', 2: 'e' })], copy, [2])).toEqual([0]);
});

it('keeps the offsets below a promotion', async () => {
  expect(await translate(SOURCE, TARGET, resumedCopy({ ...END, promotionOffset: 4 }), [2])).toEqual([2]);
});

it('needs no reads for recent records, and stores a checkpoint for every few megabytes', () => {
  const copy = resumedCopy({});
  const bytes = Buffer.allocUnsafe(1024 * 1024);
  for (let index = 0; index < 9; index++)
    copy.acknowledged({ bytes, ranges: [{ offset: 20 * index, count: 10 }] }, 5 + 10 * index, 0);
  copy.update({ sourceOffset: 170 });
  const { records, onCommitted } = copy.prepareCommit('id');
  expect(copy.locate(43)).toBe(0);
  onCommitted();
  expect([copy.locate(43), copy.locate(55)]).toEqual([28, 35]);
  const keys = (list: typeof records) =>
    list.map(({ key, value }) => `${JSON.parse(String(key))[3]}${value === null ? ' removed' : ''}`);
  expect(keys(records)).toEqual(['0', '80', '160', 'undefined']);
  copy.trimHistory(100);
  expect(keys(copy.prepareCommit('id').records)).toEqual(['0 removed', 'undefined']);
});
