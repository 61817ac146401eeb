import { expect, test } from 'vitest';
import type { System } from '../../kit/clusters/system.ts';
import { warmUntilSteady, whyUnsteady } from './warm-up.ts';
import { less, more } from './workload.ts';

const METRICS = [less('cpu', 'µs'), more('rate', '1/s'), less('p99', 'ms')];

test.each([
  ['nothing changes', [9, 9, 9, 9], [5, 5, 5, 5], 0.01, undefined],
  ['only early steps were slow', [30, 9, 9, 9, 9], [1, 5, 5, 5, 5], 0.01, undefined],
  ['the rate rises', [9, 9, 9, 9], [5, 5, 5, 6], 0.01, 'its result for "rate" was still improving'],
  ['the CPU time falls at a fixed rate', [9, 9, 8, 8], [5, 5, 5, 5], 0.01, 'its result for "cpu" was still improving'],
  ['the JVM compiles', [9, 9, 9, 9], [5, 5, 5, 5], 0.25, 'its compilers still took 25 % of its CPU time'],
  ['there are three steps', [9, 9, 9], [5, 5, 5], 0, 'it was too short to show a trend'],
])('a warm-up in which %s', (_, cpu, rates, compiling, reason) => {
  const steps = cpu.map((value, step) => ({ measured: { cpu: value, rate: rates[step]!, p99: -step }, compiling }));
  expect(whyUnsteady(steps, METRICS)).toBe(reason);
});

test.runIf(process.platform === 'linux').each([
  ['ends when the rate stops rising', 2, 100, { seconds: 16 }],
  ['lasts at least as long as required', 30, 100, { seconds: 30 }],
  ['ends at its limit', 2, 10, { seconds: 10, unsteady: 'its result for "rate" was still improving' }],
  ['can be switched off', 0, 0, { seconds: 0 }],
])('a warm-up %s', async (_, least, most, expected) => {
  let steps = 0;
  const run = async () => ({ cpu: 1, rate: Math.min(++steps, 5) });
  const system = { pids: [process.pid] } as Partial<System> as System;
  expect(await warmUntilSteady(system, METRICS, { step: 2, least, most }, run)).toEqual(expected);
});
