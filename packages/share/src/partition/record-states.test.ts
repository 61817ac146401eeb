import { RecordState } from '@moldau/coordinator';
import { type Instant, instantAfter, type Timestamp } from '@moldau/core';
import type { ShareGroupSettings } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { RecordStates } from './record-states.ts';

const settings = { lockDurationMs: 30_000, deliveryLimit: 5, lockLimit: 2000, waitingLimit: 10_000 };
const host = {
  settings: { ...settings, deadLetterTopic: '' } as ShareGroupSettings,
  random: { next: () => 0 },
  count() {},
};
const NOW = 1000 as Instant;
const WALL = 1_800_000_000_000 as Timestamp;
const HOUR = 3_600_000;
const [slow, fast] = ['slow', 'fast'].map((memberId) => ({ memberId, reserveMs: 0 }));

const empty = () => new RecordStates({ sequence: 0, endOffset: 0, endEpoch: -1, ranges: [] }, host, NOW, WALL);

test('one held record keeps one range, however many finish behind it', () => {
  const states = empty();
  states.acquire(0, 0, 1, slow!, NOW);
  for (let firstOffset = 1; firstOffset < 10_000_000; firstOffset += 1000) {
    const lastOffset = firstOffset + 999;
    states.acquire(firstOffset, lastOffset, 1000, fast!, NOW);
    states.acknowledge(fast!, [{ firstOffset, lastOffset, type: 'accept' }], NOW);
  }
  expect([states.startOffset, states.endOffset, states.unfinished.length]).toEqual([0, 10_000_001, 1]);
  expect(states.takeChanges(NOW, WALL)).toHaveLength(2);
});

test.each([
  ['agrees', 20_000, NOW + 40_000],
  ['is hours behind', -5 * HOUR, NOW + 60_000],
  ['is hours ahead', 5 * HOUR, Number.POSITIVE_INFINITY],
])("a delay of a minute ends in time if the next leader's wall clock %s", (_, shiftMs, dueAt) => {
  const states = empty();
  states.acquire(0, 0, 1, slow!, NOW);
  states.acknowledge(slow!, [{ firstOffset: 0, lastOffset: 0, type: 'release', delayMs: 60_000 }], NOW);
  const ranges = states.takeChanges(NOW, WALL).filter(({ state }) => state !== RecordState.FINISHED);
  const stored = { sequence: 1, endOffset: 1, endEpoch: 0, ranges };
  expect(new RecordStates(stored, host, NOW, (WALL + shiftMs) as Timestamp).nextDeadline).toBe(dueAt);
});

test('a change of leader never takes a record to the delivery limit', () => {
  const range = { firstOffset: 0, lastOffset: 0, state: RecordState.ACQUIRED, deliveryCount: 5 };
  const ranges = [{ ...range, lostDeliveries: 0, dueTime: 0, delayMs: 0 }];
  const states = new RecordStates({ sequence: 1, endOffset: 1, endEpoch: 0, ranges }, host, NOW, WALL);
  expect(states.acquire(0, 0, 1, fast!, NOW)).toEqual([{ firstOffset: 0, lastOffset: 0, deliveryCount: 6 }]);
});

test('no delay exceeds twelve hours', () => {
  const states = empty();
  states.acquire(0, 0, 1, slow!, NOW);
  states.acknowledge(slow!, [{ firstOffset: 0, lastOffset: 0, type: 'release', delayMs: 100 * HOUR }], NOW);
  states.expire(instantAfter(NOW, 12 * HOUR));
  expect(states.counts).toMatchObject({ available: 1, delayed: 0 });
});
