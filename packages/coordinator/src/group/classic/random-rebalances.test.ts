import fc from 'fast-check';
import { expect, test } from 'vitest';
import { CONSUMERS, RebalanceHarness } from '../../testing/rebalance-harness.ts';

/** The number of histories per seed. */
const RUNS = Number(process.env.GROUP_RUNS ?? 300);
/** A fixed seed runs first, and then a fresh one if the environment provides it. */
const { MOLDAU_FRESH_SEED } = process.env;
const seeds = [1, ...(MOLDAU_FRESH_SEED === undefined ? [] : [Number(MOLDAU_FRESH_SEED)])];

type Step = readonly [what: string, run: (group: RebalanceHarness) => void];

const consumer = fc.constantFrom(...CONSUMERS);
const few = fc.nat(3);

/** Generates steps that call the harness method of this name with random arguments. */
function step<Name extends keyof RebalanceHarness>(name: Name, weight: number, ...args: fc.Arbitrary<unknown>[]) {
  const arbitrary = fc
    .tuple(...args)
    .map(
      (given): Step => [
        `${name}(${given.join(' ')})`,
        (group) => (group[name] as (...given: unknown[]) => void)(...given),
      ],
    );
  return { arbitrary, weight };
}

const steps = [
  step('start', 4, consumer),
  step('exchange', 30, consumer),
  step('sendNext', 10, consumer),
  step('deliver', 10, few),
  step('replicate', 10, fc.integer({ min: 1, max: 5 })),
  step('deliverResponse', 20, few),
  step('commit', 10, consumer, few),
  step('advance', 8, fc.constantFrom(10, 100, 3_000)),
  step('compare', 3, fc.nat(10)),
  step('loseConnection', 4, consumer),
  step('failOver', 3, few, fc.nat(10)),
  step('subscribe', 2, consumer, fc.subarray(['t', 'u'], { minLength: 1 })),
  step('rejectAppends', 2, fc.boolean()),
  step('leave', 2, consumer),
  step('die', 1, consumer),
  step('advance', 1, fc.constant(31_000)),
];
const histories = fc.array(fc.oneof(...steps), { maxLength: 200, size: 'max' });

test(
  'no history assigns a partition twice in one generation, accepts a stale commit, or fails to converge',
  () => {
    let commits = 0;
    const property = fc.property(histories, (history) => {
      const group = new RebalanceHarness();
      for (const [, run] of history) run(group);
      group.converge();
      group.compare(5);
      commits += group.commits;
    });
    for (const seed of seeds) {
      try {
        fc.assert(property, { numRuns: RUNS, seed });
      } catch (error) {
        const rerun = `MOLDAU_FRESH_SEED=${seed} GROUP_RUNS=${RUNS} npm test -- random-rebalances`;
        throw new Error(`${(error as Error).message}\nagain: ${rerun}`, { cause: error });
      }
    }
    expect(commits / RUNS / seeds.length).toBeGreaterThan(0.5); // Otherwise the test proves too little.
  },
  RUNS * seeds.length * 1_000,
);
