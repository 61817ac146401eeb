import type { LeaderEpoch, Timestamp } from '@moldau/core';
import { ClusterImage, decodeSnapshot, encodeSnapshot, imageContents } from '@moldau/metadata';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { BROKERS, TrialCluster } from './testing/trial-cluster.ts';

/** Histories that a seed stands for. */
const RUNS = Number(process.env.CONTROLLER_RUNS ?? 100);
/** First those that every commit has lived through, with each that found something, then one that no commit has seen. */
const { MOLDAU_FRESH_SEED } = process.env;
const seeds = [1, ...(MOLDAU_FRESH_SEED === undefined ? [] : [Number(MOLDAU_FRESH_SEED)])];
/** Single histories out of many of one seed. */
const found: readonly { readonly seed: number; readonly path: string }[] = [
  { seed: 4_000_000, path: '635' },
  { seed: 4_000_000, path: '3720' },
];

type Step = readonly [what: string, run: (cluster: TrialCluster) => void];

const broker = fc.constantFrom(...BROKERS);
const number = fc.nat(5);

/** Steps of one kind, as arguments for the method of that name. */
function step<Name extends keyof TrialCluster>(name: Name, ...args: fc.Arbitrary<unknown>[]): fc.Arbitrary<Step> {
  return fc
    .tuple(...args)
    .map((given) => [
      `${name}(${given.join(' ')})`,
      (cluster) => (cluster[name] as (...given: unknown[]) => void)(...given),
    ]);
}

const often = (arbitrary: fc.Arbitrary<Step>) => ({ arbitrary, weight: 4 });
const seldom = (arbitrary: fc.Arbitrary<Step>) => ({ arbitrary, weight: 1 });
const life = [
  ...[step('rest', broker), step('produce')].map((arbitrary) => ({ arbitrary, weight: 10 })),
  ...[step('fetch', broker, number), step('learn', broker, number)].map(often),
  ...[step('propose', broker), step('deliver', number), step('answer', number)].map(often),
  ...[step('start', broker), step('wake', broker), step('tell', broker)].map(often),
  ...[step('restart', broker), step('crash', broker, number), step('stop', broker), step('silence', broker)].map(
    seldom,
  ),
  ...[step('blackout'), step('wait'), step('failOver'), step('prefer')].map(seldom),
];
const disks = [step('loseDisk', broker), step('loseTail', broker)].map(seldom);
const where = fc.constantFrom('topic', 'cluster', 'both');
const operator = [
  often(step('move', broker)),
  ...[step('cancelMove'), step('setMinimum', fc.integer({ min: 1, max: 3 }), where)].map(seldom),
];

type Steps = readonly ReturnType<typeof often>[];

function historyOf(steps: Steps, maxLength: number): fc.Arbitrary<Step[]> {
  return fc.array(fc.oneof(...steps), { maxLength, size: 'max' });
}

function lived(history: readonly Step[]): TrialCluster {
  const cluster = new TrialCluster();
  for (const [, run] of history) {
    run(cluster);
    cluster.check();
  }
  return cluster;
}

function holds(steps: Steps, maxLength: number, check: (history: readonly Step[]) => void, numRuns = RUNS): void {
  const property = fc.property(historyOf(steps, maxLength), check);
  for (const { seed, path } of [...found, ...seeds.map((seed) => ({ seed, path: '' }))]) {
    try {
      fc.assert(property, { numRuns: path === '' ? numRuns : 1, seed, path });
    } catch (error) {
      const again = `MOLDAU_FRESH_SEED=${seed} CONTROLLER_RUNS=${numRuns} npm test -- random-histories`;
      throw new Error(`${(error as Error).message}\nagain: ${again}`, { cause: error });
    }
  }
}

test.each([
  ['with one damaged disk', [...life, ...disks]],
  ['with moves and changing minimums', [...life, ...operator]],
])(
  'no history %s loses what was acknowledged',
  (_, steps) => {
    let acknowledged = 0;
    holds(steps, 150, (history) => {
      acknowledged += lived(history).acknowledged;
    });
    expect(acknowledged / RUNS / seeds.length).toBeGreaterThan(5); // else nothing was promised
  },
  RUNS * seeds.length * 1_000,
);

test('the image is the fold of the log, and a snapshot of it is as good', () => {
  const check = (history: readonly Step[]) => {
    const { image, log } = lived(history).driven;
    const fold = new ClusterImage();
    for (const record of log) fold.replay(record, { offset: fold.endOffset, epoch: 1 as LeaderEpoch });
    expect(imageContents(fold)).toEqual(imageContents(image));
    const id = { endOffset: image.endOffset, epoch: image.lastEpoch };
    const restored = decodeSnapshot(Buffer.concat([...encodeSnapshot(image, 1 as Timestamp)]), id);
    expect(imageContents(restored)).toEqual(imageContents(image));
    expect(restored.endOffset).toBe(image.endOffset);
    expect(lived(history).driven.log).toEqual(log); // the same inputs give the same records
  };
  holds([...life, ...operator], 60, check, 20);
}, 60_000);
