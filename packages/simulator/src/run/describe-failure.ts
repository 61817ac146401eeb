import type { Profile } from './run-options.ts';
import type { SeedResult } from './seed-result.ts';

/** Describes a seed that is not clean. The last line is the command that reproduces it. */
export function describeFailure(result: SeedResult, profile: Profile): string {
  const { seed, outcome, problem, options, onlyFaults, trace } = result;
  const faults = onlyFaults === undefined ? '' : ` --faults ${onlyFaults.join()}`;
  return [
    ...trace,
    `seed ${seed} ${outcome}: ${problem}`,
    `options ${options}`,
    `again: npm run sim -- --seed ${seed} --profile ${profile}${faults}`,
  ].join('\n');
}
