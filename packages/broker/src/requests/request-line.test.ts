import type { Instant, Timers } from '@moldau/core';
import { DeadlineScheduler } from '@moldau/core';
import { expect, test } from 'vitest';
import { RequestLine } from './request-line.ts';
import { RequestTurns } from './request-turns.ts';

const STEP_MS = 2;

/** Lines that share a loop whose turns pass by hand; each step takes time. */
function startLines() {
  let now = 0;
  const due: (() => void)[] = [];
  const timers: Timers = {
    at(_, callback) {
      due.push(callback);
      return { cancel() {} };
    },
  };
  const turns = new RequestTurns(
    new DeadlineScheduler({ clock: { now: () => now as Instant, wall: () => 0 as never }, timers }),
  );
  const done: string[] = [];
  const step = (name: string) => () => {
    now += STEP_MS;
    done.push(name);
  };
  const line = (inWork = () => 0) => {
    const stream = {
      isPaused: false,
      pause() {
        stream.isPaused = true;
      },
      resume() {
        stream.isPaused = false;
      },
    };
    return { stream, line: new RequestLine(turns, stream, inWork) };
  };
  /** What happened in it. */
  const nextTurn = () => {
    for (const callback of due.splice(0)) callback();
    return done.splice(0).join(' ');
  };
  return { line, step, nextTurn };
}

test('a line that has much to do shares the loop, keeps its order and lets its client wait', () => {
  const { line, step, nextTurn } = startLines();
  const [long, short] = [line(), line()];
  for (const name of ['a', 'b', 'c', 'd', 'e', 'f', 'g']) long.line.add(step(name));
  long.line.work();
  short.line.add(step('short'));
  short.line.work();
  expect(long.stream.isPaused).toBe(true);
  expect([nextTurn(), nextTurn(), nextTurn()]).toEqual(['a b c', 'd e f', 'short g']);
  expect([long.stream.isPaused, short.stream.isPaused]).toEqual([false, false]);
});

test('what is left of a request comes before the next one, also when it takes another turn', () => {
  const { line, step, nextTurn } = startLines();
  const { line: requests } = line();
  for (const name of ['a', 'b'])
    requests.add(() => {
      step(`read-${name}`)();
      requests.goOn(step(`do-${name}`));
    });
  requests.work();
  expect([nextTurn(), nextTurn()]).toEqual(['read-a do-a read-b', 'do-b']);
});

test('a request goes on when what it waited for comes between two turns', () => {
  const { line, step, nextTurn } = startLines();
  const { line: requests } = line();
  requests.add(step('ask'));
  requests.work();
  expect(nextTurn()).toBe('ask');
  requests.goOn(step('ask-more'));
  expect(nextTurn()).toBe('ask-more');
});

test('nothing is begun while too much is in work, or while the client does not read', () => {
  const { line, step, nextTurn } = startLines();
  let inWork = 64;
  const { line: requests, stream } = line(() => inWork);
  requests.add(step('a'));
  requests.work();
  expect([nextTurn(), stream.isPaused]).toEqual(['', true]);
  inWork = 63;
  requests.answered(false);
  expect([nextTurn(), stream.isPaused]).toEqual(['', true]);
  requests.drained();
  expect([nextTurn(), stream.isPaused]).toEqual(['a', false]);
});
