import { expect, test } from 'vitest';
import { SMALL_DISK } from '../kit/machines.ts';
import { faultKinds, type PlannedFault, planFaults } from './fault-plan.ts';

const options = { lengthMs: 60_000 };
const plans = Array.from({ length: 200 }, (_, seed) => planFaults({ ...options, seed }));

test('a seed determines the plan, and all faults end in time', () => {
  expect(planFaults({ ...options, seed: 7 })).toEqual(plans[7]);
  expect(plans[7]).not.toEqual(plans[8]);
  for (const { atMs, lastsMs } of plans.flat()) expect(atMs + lastsMs).toBeLessThanOrEqual(options.lengthMs);
});

test('every kind occurs, and almost every plan has several faults', () => {
  expect(new Set(plans.flat().map(({ kind }) => kind)).size).toBe(faultKinds.length);
  expect(plans.filter((plan) => plan.length < 4).length).toBeLessThan(plans.length / 10);
});

test('a machine has one fault at a time, and at most one flush fails', () => {
  const overlap = (a: PlannedFault, b: PlannedFault) => a.machine === b.machine && b.atMs < a.atMs + a.lastsMs;
  for (const plan of plans) {
    for (const [index, fault] of plan.entries())
      expect(plan.slice(index + 1).some((later) => overlap(fault, later))).toBe(false);
    expect(plan.filter(({ kind }) => kind === 'flush-failed').length).toBeLessThanOrEqual(1);
    expect(plan.every(({ kind, machine }) => kind !== 'disk-full' || machine === SMALL_DISK)).toBe(true);
  }
});

test('metadata lags only at a broker that is not a controller', () => {
  const layout = { brokers: [1, 2, 3], controllers: [3, 4] };
  const plan = planFaults({ seed: 1, lengthMs: 600_000, kinds: ['metadata-lags'], layout });
  expect(new Set(plan.map(({ machine }) => machine))).toEqual(new Set([1, 2]));
});
