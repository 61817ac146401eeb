// A frame pool for tests. It poisons released memory, and exposes its metrics and its timer.
import { FramePool } from '../frame-pool.ts';
import type { Instant, Timestamp } from '../ids.ts';

export function testPool() {
  const frames: Record<string, number> = { pool: 0, fresh: 0 };
  const timers = new Set<() => void>();
  let freeBytes = () => Number.NaN;
  const pool = new FramePool({
    poisons: true,
    clock: { now: () => 0 as Instant, wall: () => 0 as Timestamp },
    timers: {
      at(_, callback) {
        timers.add(callback);
        return { cancel: () => void timers.delete(callback) };
      },
    },
    metrics: {
      count(_, by, labels) {
        frames[labels!.memory!]! += by;
      },
      gauge(_, read) {
        freeBytes = read;
        return () => {};
      },
      duration() {},
    },
  });
  const letTimePass = () => {
    for (const callback of [...timers]) if (timers.delete(callback)) callback();
  };
  return { pool, frames, timers, letTimePass, freeBytes: () => freeBytes() };
}
