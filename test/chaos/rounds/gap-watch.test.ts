import type { PendingPartition } from '@moldau/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { PlannedFault } from './fault-plan.ts';
import { GapWatch } from './gap-watch.ts';

const waiting: PendingPartition = {
  topic: 'web',
  partition: 3,
  leader: 2,
  leaderEpoch: 7,
  inFlight: 1,
  error: undefined,
};
const fault = (kind: PlannedFault['kind']): PlannedFault => ({ kind, machine: 2, atMs: 0, lastsMs: 0, draw: 0 });

function watch() {
  const metrics = { records: 1, acknowledged: 0, failed: 0, retries: 0, longestGapMs: 0 };
  const producer = { metrics, pending: [waiting] };
  const lines: string[] = [];
  const gaps = new GapWatch(
    { brokers: [] },
    () => new Map([['p', producer]]),
    (line) => lines.push(line),
  );
  return { gaps, producer, lines };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a gap of 10 s is reported with the faults and the leader that the producer waits for', async () => {
  const { gaps, lines } = watch();
  const paused = fault('paused');
  gaps.began(paused);
  await vi.advanceTimersByTimeAsync(4000);
  gaps.ended(paused);
  gaps.began(fault('cut-off'));
  await vi.advanceTimersByTimeAsync(15_000);
  expect(lines).toEqual([
    'gap: no acknowledgement from 0.3 s to 10.3 s so far',
    '  open faults: cut-off at node 2 from 4.0 s',
    '  repaired faults: paused at node 2 from 0.0 s to 4.0 s',
    '  p: web-3 leader 2 epoch 7, 1 in flight, no error',
  ]);
});

test('an acknowledgement ends a gap, and an idle producer has none', async () => {
  const { producer, lines } = watch();
  await vi.advanceTimersByTimeAsync(9000);
  producer.metrics.acknowledged++;
  await vi.advanceTimersByTimeAsync(9000);
  producer.pending = [];
  await vi.advanceTimersByTimeAsync(30_000);
  expect(lines).toEqual([]);
});
