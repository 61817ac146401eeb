import type { Instant } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { Scheduler } from './scheduler.ts';
import { SeededRandom } from './seeded-random.ts';
import { SimulatedClock, WallClock } from './simulated-clock.ts';

describe('the scheduler', () => {
  test('runs events by time, and those of one time in the order they were scheduled', async () => {
    const scheduler = new Scheduler();
    const random = new SeededRandom(1);
    const expected: [time: number, order: number][] = [];
    const seen: [time: number, order: number][] = [];
    for (let order = 0; order < 5000; order++) {
      const time = random.integer(50);
      expected.push([time, order]);
      scheduler.at(time, scheduler.world, 'test', () => seen.push([scheduler.now, order]));
    }
    await scheduler.runUntil(100);
    expect(seen).toEqual(expected.sort((a, b) => a[0] - b[0] || a[1] - b[1]));
    expect(scheduler.now).toBe(100);
  });

  test('lets every chain of promises finish before the next event', async () => {
    const scheduler = new Scheduler();
    const seen: string[] = [];
    const straightLine = async () => {
      for (let step = 0; step < 10; step++) await null;
      seen.push('task');
    };
    scheduler.at(1, scheduler.world, 'test', () => void straightLine());
    scheduler.at(1, scheduler.world, 'test', () => seen.push('event'));
    await scheduler.runUntil(2);
    expect(seen).toEqual(['task', 'event']);
  });

  test('holds the events of a paused process while its clock runs on, then delivers them in order', async () => {
    const scheduler = new Scheduler();
    const incarnation = scheduler.begin('node');
    const clock = new SimulatedClock(scheduler, incarnation, new WallClock(scheduler, { offsetMs: 0, drift: 0 }), 1000);
    const seen: number[] = [];
    for (const deadline of [1010, 1020, 1030]) clock.at(deadline as Instant, () => seen.push(clock.now()));
    scheduler.hold(incarnation, 25);
    await scheduler.runUntil(50);
    expect(seen).toEqual([1025, 1025, 1030]);
  });

  test('keeps them in order when the pause is prolonged', async () => {
    const scheduler = new Scheduler();
    const incarnation = scheduler.begin('node');
    const seen: number[] = [];
    for (const time of [10, 25, 30, 40]) scheduler.at(time, incarnation, 'message', () => seen.push(time));
    scheduler.hold(incarnation, 20);
    scheduler.at(15, scheduler.world, 'another pause', () => scheduler.hold(incarnation, 25));
    await scheduler.runUntil(50);
    expect(seen).toEqual([10, 25, 30, 40]);
  });

  test('a dead process gets no events and a canceled timer never runs', async () => {
    const scheduler = new Scheduler();
    const incarnation = scheduler.begin('node');
    const seen: string[] = [];
    scheduler.at(1, scheduler.world, 'test', () => seen.push('cancelled')).cancel();
    scheduler.at(1, incarnation, 'test', () => seen.push('dead'));
    incarnation.alive = false;
    await scheduler.runUntil(2);
    expect(seen).toEqual([]);
  });

  test('equal seeds give equal hashes, and different seeds different ones', async () => {
    const run = async (seed: number) => {
      const scheduler = new Scheduler();
      const random = new SeededRandom(seed);
      const again = () => void scheduler.after(random.next(), scheduler.world, 'test', again, random.integer(100));
      again();
      await scheduler.runUntil(100);
      return scheduler.trace.hash;
    };
    expect(await run(7)).toBe(await run(7));
    expect(await run(7)).not.toBe(await run(8));
  });
});

describe('SeededRandom', () => {
  test('a fork does not depend on what its parent has drawn', () => {
    const fresh = new SeededRandom(5);
    const used = new SeededRandom(5);
    for (let i = 0; i < 100; i++) used.next();
    expect(used.fork('disk').next()).toBe(fresh.fork('disk').next());
    expect(used.fork('disk').next()).not.toBe(fresh.fork('network').next());
  });

  test('is uniformly distributed', () => {
    const random = new SeededRandom(9);
    const counts = new Array(10).fill(0);
    for (let i = 0; i < 100_000; i++) counts[random.integer(10)]++;
    for (const count of counts) expect(Math.abs(count - 10_000)).toBeLessThan(500);
  });
});
