import { expect, test } from 'vitest';
import { LoopWrites } from './loop-writes.ts';

const [SMALL, BATCH, HUGE] = [1000, 1_000_000, 8_000_000];

function loop() {
  let idleMs = 1;
  return { writes: new LoopWrites(() => idleMs), idle: () => idleMs++ };
}

test('an idle event loop writes whole batches itself, but nothing that would block it for long', () => {
  const { writes } = loop();
  expect([SMALL, BATCH, HUGE].map((bytes) => writes.takes(bytes, 5000))).toEqual([true, true, false]);
});

test('a busy event loop does only small writes until it has been idle again', () => {
  const { writes, idle } = loop();
  expect([0, 40, 60, 900].map((now) => writes.takes(BATCH, now))).toEqual([true, true, false, false]);
  expect(writes.takes(SMALL, 900)).toBe(true);
  idle();
  expect(writes.takes(BATCH, 910)).toBe(true);
});

test('a write that is slow now and then changes nothing', () => {
  const { writes } = loop();
  for (let now = 1000; now < 60_000; now += 1000) {
    writes.wrote(now - 15, now);
    writes.iterationEnded();
    expect(writes.takes(SMALL, now)).toBe(true);
  }
});

test.each([6, 30, 200])(
  'a disk that blocks each write for %d ms gets a fiftieth of the time of the event loop',
  (tookMs) => {
    const { writes, idle } = loop();
    let heldMs = 0;
    for (let now = 0; now < 100_000; now++) {
      idle();
      if (!writes.takes(BATCH, now)) continue;
      writes.wrote(now, now + tookMs);
      writes.iterationEnded();
      now += tookMs;
      heldMs += tookMs;
    }
    expect(heldMs).toBeGreaterThan(1900); // synchronous writes keep being retried
    expect(heldMs).toBeLessThanOrEqual(2000 + 20 + tookMs);
  },
);

test('many writes that are each quick do not block one event-loop iteration for long', () => {
  const { writes } = loop();
  let now = 1000;
  for (; now < 9000 && writes.takes(SMALL, now); now += 2) writes.wrote(now, now + 2);
  expect(now).toBe(1050);
  writes.iterationEnded();
  expect(writes.takes(SMALL, now)).toBe(true);
});
