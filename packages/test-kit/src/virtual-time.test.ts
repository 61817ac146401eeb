import { expect, test } from 'vitest';
import { VirtualTime } from './virtual-time.ts';

function withTimers(...delays: number[]) {
  const time = new VirtualTime();
  const fired: [index: number, now: number][] = [];
  const timers = delays.map((ms, index) => time.after(ms, () => fired.push([index, time.now()])));
  return { time, fired, timers };
}

test('advance fires each timer at its deadline, in the order of scheduling for equal deadlines', () => {
  const { time, fired, timers } = withTimers(20, 10, 20, 15, 31);
  timers[3]!.cancel();
  expect(time.pending).toBe(4);
  time.advance(30);
  expect(fired.join(' ')).toBe('1,10 0,20 2,20');
  expect([time.now(), time.pending]).toEqual([30, 1]);
});

test('jump fires the due timers late, as after a pause of the process', () => {
  const { time, fired } = withTimers(20, 10, 31);
  time.jump(30);
  expect(fired.join(' ')).toBe('1,30 0,30');
});
