import fc from 'fast-check';
import { expect, test } from 'vitest';
import { CLIENTS, ConsumerGroupHarness } from '../../testing/consumer-group-harness.ts';

/** The number of histories per seed. */
const RUNS = Number(process.env.GROUP_RUNS ?? 200);
/** A fixed seed runs first, and then a fresh one if the environment provides it. */
const { MOLDAU_FRESH_SEED } = process.env;
const seeds = [1, ...(MOLDAU_FRESH_SEED === undefined ? [] : [Number(MOLDAU_FRESH_SEED)])];

type Step = readonly [what: string, run: (group: ConsumerGroupHarness) => void];

const client = fc.constantFrom(...CLIENTS);
const few = fc.nat(3);

/** Generates steps that call the harness method of this name with random arguments. */
function step<Name extends keyof ConsumerGroupHarness>(name: Name, weight: number, ...args: fc.Arbitrary<unknown>[]) {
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
  step('start', 4, client),
  step('exchange', 20, client),
  step('sendNext', 20, client, fc.boolean()),
  step('deliver', 20, few),
  step('replicate', 20, fc.integer({ min: 1, max: 20 })),
  step('deliverResponse', 20, few),
  step('release', 10, client),
  step('commit', 10, client, few),
  step('advance', 5, fc.constantFrom(10, 1_000, 5_000)),
  step('loseConnection', 5, client, fc.boolean()),
  step('loseResponse', 5, client),
  step('failOver', 3, few, fc.nat(10)),
  step('subscribe', 3, client, fc.subarray(['t', 'u'], { minLength: 1 })),
  step('leave', 2, client),
  step('die', 1, client),
  step('grow', 1, fc.constantFrom('t', 'u')),
  step('advance', 1, fc.constant(46_000)),
];
const histories = fc.array(fc.oneof(...steps), { maxLength: 200, size: 'max' });

test(
  'no history assigns a partition twice, fences a healthy member, or leaves a partition without an owner',
  () => {
    let commits = 0;
    const property = fc.property(histories, (history) => {
      const group = new ConsumerGroupHarness();
      for (const [, run] of history) {
        run(group);
        group.check();
      }
      group.converge();
      commits += group.commits;
    });
    for (const seed of seeds) {
      try {
        fc.assert(property, { numRuns: RUNS, seed });
      } catch (error) {
        const rerun = `MOLDAU_FRESH_SEED=${seed} GROUP_RUNS=${RUNS} npm test -- random-groups`;
        throw new Error(`${(error as Error).message}\nagain: ${rerun}`, { cause: error });
      }
    }
    expect(commits / RUNS / seeds.length).toBeGreaterThan(0.5); // Otherwise the test proves too little.
  },
  RUNS * seeds.length * 1_000,
);

test('a deposed coordinator does not return partitions that a member has since revoked', () => {
  const group = new ConsumerGroupHarness();
  group.exchange('a');
  group.failOver(0, 0);
  group.exchange('b');
  group.exchange('a');
  group.release('a');
  group.loseResponse('a');
  group.exchange('b');
  group.loseConnection('a', true);
  group.exchange('a');
  group.check();
  group.converge();
});
