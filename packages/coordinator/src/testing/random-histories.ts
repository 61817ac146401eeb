import fc from 'fast-check';
import { expect, test } from 'vitest';

/** A method of the harness, its weight among the others, and its random arguments. */
export type StepKind<Harness> = readonly [method: keyof Harness & string, weight: number, ...fc.Arbitrary<unknown>[]];
type Step<Harness> = readonly [what: string, run: (group: Harness) => void];

interface Histories<Harness> {
  /** The part of the test's path that selects it. */
  readonly file: string;
  /** The number of histories per seed, unless GROUP_RUNS sets it. */
  readonly runs: number;
  readonly steps: readonly StepKind<Harness>[];
  readonly env: NodeJS.ProcessEnv;
}

/** Tests random histories of a group. `play` runs one, and returns how many offset commits were accepted. */
export function testHistories<Harness>(
  title: string,
  { file, runs, steps, env }: Histories<Harness>,
  play: (history: readonly Step<Harness>[]) => number,
): void {
  const { GROUP_RUNS, MOLDAU_FRESH_SEED } = env;
  const numRuns = Number(GROUP_RUNS ?? runs);
  const seeds = [1, ...(MOLDAU_FRESH_SEED === undefined ? [] : [Number(MOLDAU_FRESH_SEED)])];
  const histories = fc.array(fc.oneof(...steps.map(weighted)), { maxLength: 200, size: 'max' }); // bounded: a table
  test(title, () => {
    let commits = 0;
    const property = fc.property(histories, (history) => {
      commits += play(history);
    });
    for (const seed of seeds) {
      try {
        fc.assert(property, { numRuns, seed });
      } catch (error) {
        const rerun = `MOLDAU_FRESH_SEED=${seed} GROUP_RUNS=${numRuns} npm test -- ${file}`;
        throw new Error(`${(error as Error).message}\nagain: ${rerun}`, { cause: error });
      }
    }
    expect(commits / numRuns / seeds.length).toBeGreaterThan(0.5); // Otherwise the test proves too little.
  });
}

function weighted<Harness>([method, weight, ...args]: StepKind<Harness>): fc.WeightedArbitrary<Step<Harness>> {
  const stepOf = (given: unknown[]): Step<Harness> => [
    `${method}(${given.join(' ')})`,
    (group) => (group[method] as (...given: unknown[]) => void)(...given),
  ];
  return { arbitrary: fc.tuple(...args).map(stepOf), weight }; // bounded: the arguments of one method
}
