import type { Instant, Timers } from '@moldau/core';
import { DeadlineScheduler } from '@moldau/core';
import { expect, test } from 'vitest';
import { RequestScheduler } from './request-scheduler.ts';
import { joinSteps, runInSteps } from './run-in-steps.ts';

test('many long computations share one time slice, and a short one does not wait for them', () => {
  let now = 0;
  let due: (() => void)[] = [];
  const timers: Timers = {
    at(_, callback) {
      due.push(callback);
      return { cancel() {} };
    },
  };
  const scheduler = new DeadlineScheduler({ clock: { now: () => now as Instant, wall: () => 0 as never }, timers });
  const requestScheduler = new RequestScheduler(scheduler);
  function* work(steps: number): Generator<undefined, number> {
    for (let i = 1; i < steps; i++) {
      now++; // a millisecond for each step
      yield;
    }
    return steps;
  }
  const done: number[] = [];
  const fail = (error: unknown) => {
    throw error;
  };
  for (let i = 0; i < 20; i++) runInSteps(requestScheduler, work(20 + i), (steps) => done.push(steps), fail);
  runInSteps(requestScheduler, work(1), (steps) => done.push(steps), fail);
  expect(done).toEqual([1]);
  runInSteps(requestScheduler, work(2), (steps) => done.push(steps), fail);
  while (due.length > 0) {
    const [began, turn] = [now, due];
    due = [];
    for (const callback of turn) callback();
    expect(now - began).toBeLessThanOrEqual(6);
  }
  expect(done.slice(0, 2)).toEqual([1, 2]);
  expect(done.slice(2)).toEqual(Array.from({ length: 20 }, (_, i) => 20 + i));
});

test('joined steps yield after a millisecond, and keep their result', () => {
  let now = 0;
  function* work(): Generator<undefined, string> {
    for (let i = 0; i < 12; i++) {
      now += 0.25;
      yield;
    }
    return 'result';
  }
  const joined = joinSteps({ now: () => now as Instant }, work());
  expect([joined.next().done, now]).toEqual([false, 1.25]);
  expect([joined.next().done, now]).toEqual([false, 2.5]);
  expect(joined.next()).toEqual({ done: true, value: 'result' });
});
