import type { Instant, Timers } from '@moldau/core';
import { DeadlineScheduler } from '@moldau/core';
import { expect, test } from 'vitest';
import { RequestQueue } from './request-queue.ts';
import { RequestScheduler } from './request-scheduler.ts';

const STEP_MS = 2;

/** Creates queues that share an event loop which the test advances. Each step takes time. */
function startQueues() {
  let now = 0;
  const due: (() => void)[] = [];
  const timers: Timers = {
    at(_, callback) {
      due.push(callback);
      return { cancel() {} };
    },
  };
  const requestScheduler = new RequestScheduler(
    new DeadlineScheduler({ clock: { now: () => now as Instant, wall: () => 0 as never }, timers }),
  );
  const done: string[] = [];
  const step = (name: string) => () => {
    now += STEP_MS;
    done.push(name);
  };
  const queue = (inWork = () => 0) => {
    const stream = {
      isPaused: false,
      pause() {
        stream.isPaused = true;
      },
      resume() {
        stream.isPaused = false;
      },
    };
    return { stream, queue: new RequestQueue(requestScheduler, stream, inWork) };
  };
  /** Runs one iteration and returns the steps that ran in it. */
  const nextTurn = () => {
    for (const callback of due.splice(0)) callback();
    return done.splice(0).join(' ');
  };
  return { queue, step, nextTurn };
}

test('a busy queue shares the event loop, keeps its order and pauses its client', () => {
  const { queue, step, nextTurn } = startQueues();
  const [long, short] = [queue(), queue()];
  for (const name of ['a', 'b', 'c', 'd', 'e', 'f', 'g']) long.queue.add(step(name));
  long.queue.work();
  short.queue.add(step('short'));
  short.queue.work();
  expect(long.stream.isPaused).toBe(true);
  expect([nextTurn(), nextTurn(), nextTurn()]).toEqual(['a b c', 'd e f', 'short g']);
  expect([long.stream.isPaused, short.stream.isPaused]).toEqual([false, false]);
});

test('a continuation runs before the next request, even in a later iteration', () => {
  const { queue, step, nextTurn } = startQueues();
  const { queue: requests } = queue();
  for (const name of ['a', 'b'])
    requests.add(() => {
      step(`read-${name}`)();
      requests.addContinuation(step(`do-${name}`));
    });
  requests.work();
  expect([nextTurn(), nextTurn()]).toEqual(['read-a do-a read-b', 'do-b']);
});

test('a request continues when its asynchronous work completes between two iterations', () => {
  const { queue, step, nextTurn } = startQueues();
  const { queue: requests } = queue();
  requests.add(step('fetch'));
  requests.work();
  expect(nextTurn()).toBe('fetch');
  requests.addContinuation(step('fetch-more'));
  expect(nextTurn()).toBe('fetch-more');
});

test('no request starts while too many are in flight, or while the client does not read', () => {
  const { queue, step, nextTurn } = startQueues();
  let inWork = 64;
  const { queue: requests, stream } = queue(() => inWork);
  requests.add(step('a'));
  requests.work();
  expect([nextTurn(), stream.isPaused]).toEqual(['', true]);
  inWork = 63;
  requests.responseSent(false);
  expect([nextTurn(), stream.isPaused]).toEqual(['', true]);
  requests.drained();
  expect([nextTurn(), stream.isPaused]).toEqual(['a', false]);
});
