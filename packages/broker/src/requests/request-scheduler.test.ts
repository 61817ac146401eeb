import type { Instant, Timestamp } from '@moldau/core';
import { DeadlineScheduler } from '@moldau/core';
import { expect, test } from 'vitest';
import { RequestScheduler, type Runnable } from './request-scheduler.ts';

test('a long queue takes several iterations, and other queues run in between', () => {
  let time = 0;
  let turn: (() => void) | undefined;
  const clock = { now: () => time as Instant, wall: () => 0 as Timestamp };
  const timers = {
    at: (_: Instant, callback: () => void) => {
      turn = callback;
      return { cancel() {} };
    },
  };
  const requestScheduler = new RequestScheduler(new DeadlineScheduler({ clock, timers }));
  const done: string[] = [];
  const queue = (name: string, requests: number): Runnable => {
    let left = requests;
    const self = {
      work() {
        for (; left > 0; left--) {
          if (!requestScheduler.hasTime(clock.now())) return requestScheduler.schedule(self);
          done.push(name);
          time += 2;
        }
      },
    };
    return self;
  };

  queue('long', 9).work();
  queue('short', 1).work();
  const perTurn: string[] = [];
  while (turn !== undefined) {
    const next = turn;
    turn = undefined;
    next();
    queue('late', 1).work(); // arrives at the start of the next iteration
    perTurn.push(done.splice(0).join(' '));
    if (perTurn.length === 5) break;
  }
  expect(perTurn).toEqual(['long long long', 'long long long', 'short late long', 'late long long', 'late late late']);
});
