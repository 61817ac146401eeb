import type { Options } from './command-line.ts';
import type { SeedResult } from './seed-result.ts';

/** Describes a seed that is not clean. The last line is the command that reproduces it. */
export function describeFailure(result: SeedResult, { profile, features }: Options['run']): string {
  const { seed, outcome, problem, options, onlyFaults, trace } = result;
  const faults = onlyFaults === undefined ? '' : ` --faults ${onlyFaults.join()}`;
  const chosen = features === undefined ? '' : ` --features '${features.join()}'`;
  return [
    ...trace,
    `seed ${seed} ${outcome}: ${problem}`,
    `options ${options}`,
    `again: npm run sim -- --seed ${seed} --profile ${profile}${chosen}${faults}`,
  ].join('\n');
}
