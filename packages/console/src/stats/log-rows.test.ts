import { expect, test } from 'vitest';
import type { GlassFrame, NodeFrame, ReplicaFrame } from '../shapes/glass.ts';
import { History } from './history.ts';
import { offsetsShown, piecesOf, roundNumbers, truncation } from './log-rows.ts';

/** `starts` maps each leader epoch to its first offset. */
function replica(
  end: number,
  starts: Record<number, number> = { 0: 0 },
  rest: Partial<ReplicaFrame> = {},
): ReplicaFrame {
  const epochs = Object.entries(starts).map(([epoch, startOffset]) => ({ epoch: Number(epoch), startOffset }));
  const ends = { flushedOffset: end, writtenOffset: end, logEndOffset: end, highWatermark: end };
  return { role: 'follower', leaderEpoch: epochs.at(-1)?.epoch ?? 0, epochs, logStartOffset: 0, ...ends, ...rest };
}

function node(id: number, replica: ReplicaFrame | null, state: NodeFrame['state'] = 'heard'): NodeFrame {
  return { id, state, votes: true, replica, member: null };
}

function frame(time: number, ...nodes: NodeFrame[]): GlassFrame {
  return { time, agreed: { leader: 2, leaderEpoch: 1, replicas: [1, 2], isr: [2], minInSync: 1 }, nodes };
}

test.each([
  [[0, 0], { from: 0, to: 200 }],
  [[1000, 990], { from: 800, to: 1000 }],
  [[2000, 1000], { from: 800, to: 2000 }],
  [[100_000, 10], { from: 95_000, to: 100_000 }],
])('logs that end at %j are shown as %j', (ends, range) => {
  expect(offsetsShown({ nodes: ends.map((end, id) => node(id, replica(end))) })).toEqual(range);
});

test('a log is cut into pieces where an epoch, the flushed or the written part ends', () => {
  const log = replica(100, { 3: 20, 5: 92 }, { logStartOffset: 5, flushedOffset: 90, writtenOffset: 95 });
  expect(piecesOf(log, { from: 0, to: 200 }).map(Object.values)).toEqual([
    [5, 20, -1, 'flushed'],
    [20, 90, 3, 'flushed'],
    [90, 92, 3, 'written'],
    [92, 95, 5, 'written'],
    [95, 100, 5, 'in-memory'],
  ]);
  expect(piecesOf(log, { from: 100, to: 300 })).toEqual([]);
});

test.each([
  ['growth', replica(50), replica(60, { 0: 0, 1: 50 }), undefined],
  ['retention', replica(50, { 0: 0, 1: 20 }), replica(50, { 1: 30 }), undefined],
  ['a shorter log', replica(50), replica(45), { from: 45, to: 50 }],
  ['a log that has grown again', replica(50), replica(70, { 0: 0, 1: 45 }), { from: 45, to: 50 }],
  ['an epoch that only this replica had', replica(50, { 0: 0, 2: 40 }), replica(70), { from: 40, to: 50 }],
])('truncation: %s', (_, before, after, gone) => {
  expect(truncation(before, after)).toEqual(gone);
});

test('the axis has round numbers', () => {
  expect(roundNumbers({ from: 4375, to: 4575 }, 6)).toEqual([4400, 4450, 4500, 4550]);
});

test('a history follows a node through its death, another serving node and its truncation', () => {
  const history = new History();
  const led = replica(50, { 0: 0 }, { role: 'leader' });
  history.add(frame(1000, node(1, led)));
  history.add(frame(1100, node(1, null, 'awaited')));
  history.add(frame(1200, node(1, null, 'gone')));
  history.add(frame(1300, node(1, null)));
  history.add(frame(1400, node(1, replica(70, { 0: 0, 1: 45 }))));
  history.add(frame(2400, node(1, replica(80, { 0: 0, 1: 45 }))));
  expect(history.marks.map(({ time, text }) => `${time} ${text}`)).toEqual([
    '1200 node 1 gone',
    '1300 node 1 responds again',
    '1400 node 1 truncates offsets 45 to 49',
  ]);
  expect(history.at(1250)!.nodes[0]).toMatchObject({ state: 'gone', replica: led });
  expect(history.moments.map(({ truncations }) => truncations.length)).toEqual([0, 0, 0, 0, 1, 0]);
  expect(history.phases.get(1)!.map(({ part }) => part)).toEqual(['believes-it-leads', 'gone', 'out-of-sync']);
  expect([history.step(1250, -1), history.step(1250, 1), history.step(0, -1), history.step(9999, 1)]).toEqual([
    1100, 1300, 1000, 2400,
  ]);
});

test('a history forgets what is old, takes a mark once, and never goes back in time', () => {
  const history = new History(1000);
  const mark = (time: number) => history.mark({ time, source: 'fault', text: 'node 1 killed' });
  history.add(frame(0, node(1, replica(1))));
  for (const time of [900, 100, 900]) mark(time);
  for (const time of [1500, 1400]) history.add(frame(time, node(1, replica(1))));
  mark(100);
  expect(history.moments.map(({ time }) => time)).toEqual([1500, 1500]);
  expect(history.marks.map(({ time }) => time)).toEqual([900]);
});
